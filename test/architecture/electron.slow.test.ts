/**
 * Tests how `npm start` downloads the Electron binary, and how it asks the application to quit on Windows, which has no
 * signals.
 */
import { createHash } from "node:crypto";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { desktopLaunchConfig } from "../../scripts/electron.mjs";
import { fetchElectron } from "../../scripts/fetch-electron.mjs";
import { rootDirectory } from "./files.ts";

const packageFolder = join(rootDirectory, "node_modules", "electron");

interface DownloadRequest {
	readonly downloadOptions: {
		readonly signal: AbortSignal;
		getProgressCallback(progress: { transferred: number; total: number | null }): void;
	};
}

let output = "";
const out = {
	isTTY: false,
	write(text: string): boolean {
		output += text;
		return true;
	},
} as const;

beforeEach(() => {
	output = "";
});
afterEach(() => {
	vi.useRealTimers();
	vi.unstubAllEnvs();
});

/** A download that hangs until it is aborted. */
const hangingDownload = ({ downloadOptions: { signal } }: DownloadRequest): Promise<string> =>
	new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));

describe("the Electron download", () => {
	test("continues while bytes arrive, however slowly, and reports progress", async () => {
		vi.useFakeTimers();
		const total = 100_000_000;
		const download = async ({ downloadOptions: { signal, getProgressCallback } }: DownloadRequest): Promise<string> => {
			for (let transferred = total / 200; transferred <= total; transferred += total / 200) {
				await vi.advanceTimersByTimeAsync(transferred === total / 200 ? 10_000 : 50_000);
				signal.throwIfAborted();
				getProgressCallback({ transferred, total });
			}
			return "somewhere";
		};
		expect(await fetchElectron(packageFolder, { download: download as never, out })).toBeNull();
		const lines = output.trimEnd().split("\n");
		expect([lines.length, lines[1], lines.at(-1)]).toEqual([
			11,
			"quorate: 10 MB of 100 MB (10 %)",
			"quorate: 100 MB of 100 MB (100 %)",
		]);
	});

	test.each([
		["the download never starts", 0, 16_000],
		["the download stalls", 1, 61_000],
	])("times out when %s", async (_, chunkCount, silenceMs) => {
		vi.useFakeTimers();
		const download = async (options: DownloadRequest): Promise<string> => {
			for (let i = 0; i < chunkCount; i++) options.downloadOptions.getProgressCallback({ transferred: i, total: null });
			return hangingDownload(options);
		};
		const result = fetchElectron(packageFolder, { download: download as never, out });
		await vi.advanceTimersByTimeAsync(silenceMs);
		expect(await result).toBe("nothing arrives from the network");
	});

	test("is aborted by Ctrl-C", async () => {
		const abortController = new AbortController();
		const result = fetchElectron(packageFolder, {
			download: hangingDownload as never,
			out,
			signal: abortController.signal,
		});
		abortController.abort();
		expect(await result).not.toBeNull();
	});

	test("uses the downloader and cache of Electron's install script, and can be retried after a failure", async () => {
		const binary = Buffer.alloc(300_000, "Electron");
		const checksum = createHash("sha256").update(binary).digest("hex");
		let isMirrorDown = true;
		const mirror = createServer(({ url = "" }, response) => {
			const name = url.slice(url.lastIndexOf("/") + 1);
			if (isMirrorDown) response.writeHead(404).end();
			else if (name === "SHASUMS256.txt") response.end(`${checksum} *${requestedFile}\n`);
			else {
				requestedFile = name;
				response.writeHead(200, { "Content-Length": binary.length }).end(binary);
			}
		});
		let requestedFile = "";
		await new Promise<void>((resolve) => mirror.listen(0, "127.0.0.1", resolve));
		const cache = mkdtempSync(join(tmpdir(), "quorate-electron-"));
		vi.stubEnv("ELECTRON_MIRROR", `http://127.0.0.1:${(mirror.address() as AddressInfo).port}/`);
		vi.stubEnv("electron_config_cache", cache);
		vi.stubEnv("electron_use_remote_checksums", "1");
		try {
			expect(await fetchElectron(packageFolder, { out })).toContain("404");
			isMirrorDown = false;
			expect(await fetchElectron(packageFolder, { out })).toBeNull();
			expect(output).toMatch(/\(100 %\)\n$/);
			isMirrorDown = true;
			expect(await fetchElectron(packageFolder, { out })).toContain("404"); // Checksums are never cached.
			expect(requestedFile).toMatch(/^electron-v.*\.zip$/);
		} finally {
			mirror.close();
			rmSync(cache, { recursive: true, force: true });
		}
	});
});

describe("asking the application to quit", () => {
	test("uses a signal on Linux and macOS", () => {
		expect(desktopLaunchConfig("linux", "electron")).toMatchObject({ options: { stdio: "inherit" } });
		expect(desktopLaunchConfig("darwin", "electron").requestQuit).toBeUndefined();
	});

	test.runIf(process.platform === "linux")(
		"starts a second instance on Windows, where the console's Ctrl-C does not reach the application",
		async () => {
			const folder = mkdtempSync(join(tmpdir(), "quorate-ending-"));
			const program = join(folder, "electron");
			const argsFile = join(folder, "words");
			writeFileSync(
				program,
				`#!/bin/sh\nprintf '%s\\n' "$@" > "${argsFile}.next"\nmv "${argsFile}.next" "${argsFile}"\n`,
				{ mode: 0o755 },
			);
			const { options, requestQuit } = desktopLaunchConfig("win32", program);
			expect(options).toMatchObject({ stdio: ["ignore", "pipe", "pipe"], env: { ELECTRON_NO_ATTACH_CONSOLE: "1" } });
			requestQuit?.();
			await expect.poll(() => existsSync(argsFile)).toBe(true);
			const quitFlag = /quitFlag = "(.*)"/.exec(
				readFileSync(join(rootDirectory, "src/main/desktop/quit-handlers.ts"), "utf8"),
			)?.[1];
			expect(readFileSync(argsFile, "utf8").trimEnd().split("\n").at(-1)).toBe(quitFlag);
			rmSync(folder, { recursive: true, force: true });
		},
	);
});
