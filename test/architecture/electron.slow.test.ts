/**
 * Tests how `npm start` downloads the Electron binary, and how it asks the application to quit on Windows, which has no
 * signals.
 */
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { zipSync } from "fflate";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { desktopLaunchConfig } from "../../scripts/electron.ts";
import { startDownloadServer } from "../support/hosts/download-server.ts";
import { TempFolder } from "../support/temp-folder.ts";
import { rootDirectory } from "./files.ts";

describe.runIf(process.platform === "linux")("the Electron download", () => {
	const packageFolder = "node_modules/electron";
	const { version } = JSON.parse(readFileSync(join(rootDirectory, packageFolder, "package.json"), "utf8"));
	const archiveName = `electron-v${version}-linux-${process.arch}.zip`;
	const archivePath = `/v${version}/${archiveName}`;
	const archive = zipSync({ electron: Buffer.from("program") });
	let checkout: TempFolder;

	// A checkout with Electron's real installer, which expects our archive.
	beforeEach(() => {
		checkout = new TempFolder();
		const scripts = ["electron.ts", "proxy.ts", "build-state.mjs"].map((name) => `scripts/${name}`);
		for (const path of ["package.json", ...scripts, `${packageFolder}/package.json`, `${packageFolder}/install.js`])
			cpSync(join(rootDirectory, path), checkout.file(path));
		for (const path of ["node_modules/@electron", "node_modules/@electron-internal"])
			symlinkSync(join(rootDirectory, path), checkout.file(path));
		const checksums = { [archiveName]: createHash("sha256").update(archive).digest("hex") };
		writeFileSync(checkout.file(`${packageFolder}/checksums.json`), JSON.stringify(checksums));
		mkdirSync(checkout.file("tmp"));
	});
	afterEach(() => checkout.remove());

	async function install(env: NodeJS.ProcessEnv): Promise<{ readonly program: string; readonly stderr: string }> {
		const code = 'console.log(await (await import("./scripts/electron.ts")).electronBinary())';
		const { stdout, stderr } = await promisify(execFile)(process.execPath, ["--input-type=module", "--eval", code], {
			cwd: checkout.path,
			env: { HOME: checkout.path, TMPDIR: checkout.file("tmp"), ...env },
		});
		return { program: stdout.trim(), stderr };
	}

	test("fails without a stack trace, succeeds at the next start, and is not repeated", async () => {
		const files = new Map<string, Uint8Array>();
		const mirror = await startDownloadServer(files);
		const env = { ELECTRON_MIRROR: `${mirror.url}/` };
		expect(await install(env)).toEqual({
			program: "null",
			stderr: expect.stringMatching(/^quorate: .*\n.* 404 .*\n$/),
		});
		files.set(archivePath, archive);
		const { program } = await install(env);
		expect(readFileSync(program, "utf8")).toBe("program");
		expect(await install(env)).toEqual({ program, stderr: "" });
		expect(mirror.requests).toEqual([archivePath, archivePath]);
	});

	test.each(["HTTP_PROXY", "http_proxy", "npm_config_proxy", "npm_config_https_proxy"])(
		"uses the proxy in %s",
		async (name) => {
			const mirror = await startDownloadServer(new Map());
			const proxy = await startDownloadServer(new Map([[archivePath, archive]]));
			const { program } = await install({ ELECTRON_MIRROR: `${mirror.url}/`, [name]: proxy.url });
			expect([existsSync(program), mirror.requests, proxy.requests]).toEqual([true, [], [archivePath]]);
		},
	);

	test.each(["NO_PROXY", "npm_config_noproxy"])("goes directly to a host in %s", async (name) => {
		const mirror = await startDownloadServer(new Map([[archivePath, archive]]));
		const proxy = await startDownloadServer(new Map());
		await install({ ELECTRON_MIRROR: `${mirror.url}/`, HTTP_PROXY: proxy.url, [name]: "127.0.0.1" });
		expect([mirror.requests, proxy.requests]).toEqual([[archivePath], []]);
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
