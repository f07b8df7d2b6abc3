import { type ChildProcess, spawn } from "node:child_process";
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { rootDirectory } from "../architecture/files.ts";
import { quorate } from "../support/hosts/cli-process.ts";
import { nextPush } from "../support/hosts/lab-window.ts";
import { connectClient } from "../support/hosts/web-host-process.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-serve-"));
const children: ChildProcess[] = [];

beforeEach(() => void mkdirSync(folder, { recursive: true }));
afterEach(() => {
	for (const child of children) child.kill("SIGKILL");
	rmSync(folder, { recursive: true, force: true });
});

interface StartedProcess {
	readonly child: ChildProcess;
	/** The first line of stdout, or "" if the process exited without one. */
	readonly firstLine: string;
	errors(): string;
	readonly ended: Promise<number | null>;
}

/** Starts a project script without a display. */
async function start(args: readonly string[]): Promise<StartedProcess> {
	const { DISPLAY: _, WAYLAND_DISPLAY: __, ...env } = process.env;
	const child = spawn(
		process.execPath,
		args.map((arg, index) => (index === 0 ? join(rootDirectory, arg) : arg)),
		{
			env: { ...env, QUORATE_LIBRARY: join(folder, "library") },
			stdio: ["ignore", "pipe", "pipe"],
		},
	);
	children.push(child);
	let errors = "";
	child.stderr.setEncoding("utf8").on("data", (text) => {
		errors += text;
	});
	const ended = new Promise<number | null>((resolve) => child.once("close", resolve));
	const firstOutput = new Promise<string>((resolve) =>
		child.stdout.setEncoding("utf8").once("data", (text: string) => resolve(text.split("\n")[0] ?? "")),
	);
	return { child, firstLine: await Promise.race([firstOutput, ended.then(() => "")]), errors: () => errors, ended };
}

describe("quorate serve", () => {
	test("rejects --address 0.0.0.0, and suggests a specific address", async () => {
		const { firstLine, ended, errors } = await start(["out/main/cli.js", "serve", "--no-open", "--address", "0.0.0.0"]);
		expect([await ended, firstLine]).toEqual([2, ""]);
		expect(errors()).toMatch(/0\.0\.0\.0 stands for all networks of this computer.*\n.*--address \d+\.\d+\.\d+\.\d+/);
	});

	test("reports a port that is in use", async () => {
		const server = createServer();
		await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
		const { port } = server.address() as { readonly port: number };
		const { ended, errors } = await start(["out/main/cli.js", "serve", "--no-open", "--port", String(port)]);
		expect(await ended).toBe(2);
		expect(errors()).toMatch(/port \d+ .*is in use/i);
		server.close();
	});
});

describe("quorate serve with files", () => {
	test("opens them in the first window, whatever their extension", async () => {
		const path = join(folder, "handed in.quorate");
		await quorate(["run", "ping", "--until", "1s", "--save", path]);
		renameSync(path, join(folder, "handed in"));
		const { child, firstLine, ended } = await start([
			"out/main/cli.js",
			"serve",
			"--no-open",
			join(folder, "handed in"),
		]);
		const client = await connectClient(firstLine);
		const { session = "" } = await nextPush(client, "openFile");
		expect(session).toBe("handed in");
		const { run } = await client.call("runs.open", { session, branch: 0, salvage: false });
		expect(run).toMatchObject({ labId: "ping", finished: true });
		client.close();
		child.kill("SIGINT");
		expect(await ended).toBe(0);
	});

	test("reports a missing or invalid file and does not start", async () => {
		writeFileSync(join(folder, "essay.quorate"), "My holidays");
		for (const [name, message] of [
			["nowhere.quorate", /File not found: .*nowhere\.quorate/],
			["essay.quorate", /essay\.quorate is not a Quorate session file/],
		] as const) {
			const { firstLine, ended, errors } = await start(["out/main/cli.js", "serve", "--no-open", join(folder, name)]);
			expect([await ended, firstLine]).toEqual([2, ""]);
			expect(errors()).toMatch(message);
		}
	});
});

describe("opening the window", () => {
	test("with --help prints the usage and starts no server", async () => {
		const { firstLine, ended } = await start(["scripts/start.ts", "--help"]);
		expect(firstLine).toMatch(/^Usage: npm start/);
		expect(await ended).toBe(0);
	});

	test("without a display prints a notice and the URL", async () => {
		const { child, firstLine, errors, ended } = await start(["scripts/start.ts"]);
		expect(firstLine).toMatch(/^http:\/\/127\.0\.0\.1:/);
		child.kill("SIGINT");
		expect(await ended).toBe(0);
		expect(errors()).toBe(
			"No display found. Open the address above in a browser.\nQuorate is closing. All runs are saved.\n",
		);
	});
});
