/** The web host listens on 127.0.0.1 only, unless `--address` names another address. */
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { CliProcess, quorate } from "../support/cli-process.ts";

let folder = "";
let host: CliProcess | undefined;

beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-addresses-"));
});
afterEach(async () => {
	host?.child.kill("SIGTERM");
	await host?.finished;
	rmSync(folder, { recursive: true, force: true });
});

async function serve(...flags: readonly string[]): Promise<URL> {
	host = new CliProcess(["serve", "--no-open", "--library", join(folder, "library"), ...flags], { cwd: folder });
	let out = "";
	host.child.stdout?.on("data", (text: string) => {
		out += text;
	});
	await host.waitForOutput(/token=\S+\n/);
	return new URL(out.trim());
}

/** Whether the port can be bound: false if a server listens on this address or on all addresses. */
function isPortFree(host: string, port: number): Promise<boolean> {
	return new Promise((resolve) => {
		const server = createServer();
		server.once("error", () => resolve(false));
		server.listen({ host, port, exclusive: true }, () => server.close(() => resolve(true)));
	});
}

// Other platforms have only one loopback address.
test.runIf(process.platform === "linux")("the host listens only on 127.0.0.1 by default", async () => {
	const { port, hostname } = await serve();
	expect(hostname).toBe("127.0.0.1");
	expect(await isPortFree(hostname, Number(port))).toBe(false);
	expect(await isPortFree("127.0.0.2", Number(port))).toBe(true);
});

test.runIf(process.platform === "linux")("with --address, the host listens only on that address", async () => {
	const url = await serve("--address", "127.0.0.2");
	expect(url.hostname).toBe("127.0.0.2");
	expect((await fetch(url, { redirect: "manual" })).status).toBe(303);
	expect(await isPortFree("127.0.0.1", Number(url.port))).toBe(true);
});

test("--address 0.0.0.0 is rejected, and the error suggests a specific address", async () => {
	host = undefined;
	const { code, out, err } = await quorate(
		["serve", "--no-open", "--library", join(folder, "library"), "--address", "0.0.0.0"],
		{ cwd: folder },
	);
	expect([code, out]).toEqual([2, ""]);
	expect(err).toMatch(/0\.0\.0\.0 stands for all networks of this computer.*\n.*--address \d+\.\d+\.\d+\.\d+/);
});
