/** `npm start` from launch to shutdown, with shell scripts as stand-ins for Electron and the browser. */
import { type ChildProcess, spawn } from "node:child_process";
import {
	chmodSync,
	existsSync,
	mkdirSync,
	mkdtempSync,
	readFileSync,
	rmSync,
	symlinkSync,
	watch,
	writeFileSync,
} from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, afterEach, beforeEach, describe, expect, test } from "vitest";
import { rootDirectory } from "../../architecture/files.ts";
import { quorate } from "../../support/hosts/cli-process.ts";
import { nextPush } from "../../support/hosts/lab-window.ts";
import { connectClient } from "../../support/hosts/web-host-process.ts";

const root = mkdtempSync(join(tmpdir(), "quorate-start-"));
const processGroups: number[] = [];
const exitMsMax = 20_000;
let folder: string;
let testCount = 0;

beforeEach(() => {
	folder = join(root, String(++testCount));
	mkdirSync(join(folder, "bin"), { recursive: true });
	mkdirSync(join(folder, "electron"));
	// Basic tools for PATH, without this computer's browsers.
	mkdirSync(join(folder, "tools"));
	for (const name of ["sh", "sleep", "mv"]) symlinkSync(join("/bin", name), join(folder, "tools", name));
});
afterEach(() => {
	for (const group of processGroups.splice(0)) killGroup(group, "SIGKILL");
});
afterAll(() => rmSync(root, { recursive: true, force: true }));

function killGroup(group: number, signal: NodeJS.Signals): void {
	try {
		process.kill(-group, signal);
	} catch {
		// the group has already exited
	}
}

/**
 * Writes an executable shell script that runs `prelude`, records its pids and arguments, and then runs `body`. The
 * default prelude spawns a child process, as browsers do.
 */
function writeStub(path: string, body: string, prelude = "sleep 1000 &"): void {
	const fullPath = join(folder, path);
	writeFileSync(
		fullPath,
		`#!/bin/sh
${prelude}
echo "$! $$" > "${fullPath}.pids"
printf '%s\\n' "$@" > "${fullPath}.words.next"
mv "${fullPath}.words.next" "${fullPath}.words"
${body}
`,
	);
	chmodSync(fullPath, 0o755);
}

/** Waits for the stub to run and returns its arguments. */
async function waitForStubArgs(path: string): Promise<readonly string[]> {
	const argsPath = `${join(folder, path)}.words`;
	await new Promise<void>((resolve) => {
		const watcher = watch(dirname(argsPath), check);
		function check(): void {
			if (!existsSync(argsPath)) return;
			watcher.close();
			resolve();
		}
		check();
	});
	return readFileSync(argsPath, "utf8").trimEnd().split("\n");
}

function isAlive(pid: number): boolean {
	try {
		process.kill(pid, 0);
		// A zombie counts as exited.
		return !/^State:\s+Z/m.test(readFileSync(`/proc/${pid}/status`, "utf8"));
	} catch {
		return false; // no such process
	}
}

function readLivePids(path: string): readonly number[] {
	return readFileSync(`${join(folder, path)}.pids`, "utf8")
		.trim()
		.split(" ")
		.map(Number)
		.filter(isAlive);
}

/** Expects the stub and its child to exit. Polls, because a killed process does not exit instantly. */
async function expectAllExited(path: string): Promise<void> {
	await expect.poll(() => readLivePids(path), { timeout: exitMsMax }).toEqual([]);
}

interface StartedProcess {
	readonly child: ChildProcess;
	readonly group: number;
	out(): string;
	errors(): string;
	/** Resolves once stderr matches. */
	waitForStderr(pattern: RegExp): Promise<void>;
	readonly ended: Promise<number | null>;
}

/** Spawns the command in its own process group, as a terminal does. */
function spawnInGroup(command: readonly string[], env: NodeJS.ProcessEnv = {}): StartedProcess {
	const { WAYLAND_DISPLAY: _, NODE_OPTIONS: __, ...inheritedEnv } = process.env;
	const [program = "", ...args] = command;
	const child = spawn(program, args, {
		cwd: rootDirectory,
		detached: true,
		stdio: ["ignore", "pipe", "pipe"],
		env: {
			...inheritedEnv,
			DISPLAY: ":nowhere",
			ELECTRON_SKIP_BINARY_DOWNLOAD: "1",
			ELECTRON_OVERRIDE_DIST_PATH: join(folder, "electron"),
			PATH: `${join(folder, "bin")}:${dirname(process.execPath)}:${join(folder, "tools")}`,
			QUORATE_LIBRARY: join(folder, "library"),
			...env,
		},
	});
	let out = "";
	let errors = "";
	const stderrListeners = new Set<() => void>();
	child.stdout.setEncoding("utf8").on("data", (text: string) => {
		out += text;
	});
	child.stderr.setEncoding("utf8").on("data", (text: string) => {
		errors += text;
		for (const listener of stderrListeners) listener();
	});
	const group = child.pid ?? 0;
	processGroups.push(group);
	return {
		child,
		group,
		out: () => out,
		errors: () => errors,
		waitForStderr: (pattern) =>
			new Promise((resolve) => {
				const check = (): void => (pattern.test(errors) ? resolve() : undefined);
				stderrListeners.add(check);
				check();
			}),
		ended: new Promise((resolve) => child.once("close", resolve)),
	};
}

const startCommand = [process.execPath, join(rootDirectory, "scripts/start.ts")];
describe("with Electron installed", () => {
	test("Electron receives the application path and the file arguments, and Ctrl-C ends all its processes", async () => {
		// The shell would miss a signal that arrives during exec.
		const exitOnSigint = "trap 'kill $!; exit 130' INT\nsleep 1000 &";
		writeStub("electron/electron", "wait", `[ -z "$ELECTRON_RUN_AS_NODE" ] || exit 1\n${exitOnSigint}`);
		const { group, ended, errors } = spawnInGroup([...startCommand, "--a-switch", "monday.quorate"], {
			INIT_CWD: folder,
			ELECTRON_RUN_AS_NODE: "1",
		});
		expect(await waitForStubArgs("electron/electron")).toEqual([
			expect.stringMatching(/[\\/]$/),
			"--a-switch",
			join(folder, "monday.quorate"),
		]);
		killGroup(group, "SIGINT");
		await ended;
		await expectAllExited("electron/electron");
		expect(errors()).toBe("");
	});

	test.each(["exit 130", "kill -INT $$"])(
		"no browser opens if Electron is interrupted before the launcher: %s",
		async (body) => {
			writeStub("electron/electron", body, "");
			writeStub("bin/chromium", "exit 0", "");
			const { ended, errors } = spawnInGroup(startCommand);
			await ended;
			expect(errors()).toBe("");
		},
	);

	test("a failure of Electron is reported in one line, and the window opens in a browser instead", async () => {
		writeStub("electron/electron", "exit 1", "");
		writeStub("bin/chromium", "wait");
		const { group, ended, errors, out } = spawnInGroup(startCommand);
		const args = await waitForStubArgs("bin/chromium");
		expect(errors()).toBe("quorate: Electron does not run here, so the window opens in a browser\n");
		expect(args).toContain(`--app=${out().trim()}`);
		killGroup(group, "SIGINT");
		expect(await ended).toBe(0);
		await expectAllExited("bin/chromium");
	});

	test("an Electron that shows no window in time is ended, and the window opens in a browser instead", async () => {
		writeStub("electron/electron", "exec sleep 1000", "trap '' TERM INT HUP");
		writeStub("bin/chromium", "wait");
		const { group, ended, errors } = spawnInGroup(startCommand, { QUORATE_WINDOW_SECONDS: "2" });
		await waitForStubArgs("bin/chromium");
		expect(errors()).toBe("quorate: Electron showed no window within 2 s, so the window opens in a browser\n");
		expect(readLivePids("electron/electron")).toEqual([]);
		killGroup(group, "SIGINT");
		expect(await ended).toBe(0);
	});

	test("an Electron that has shown its window outlives the time limit, and its exit code is passed on", async () => {
		writeStub("electron/electron", "sleep 3; exit 7", ': > "$QUORATE_SHOWN_FILE"');
		const { ended, errors } = spawnInGroup(startCommand, { QUORATE_WINDOW_SECONDS: "2" });
		expect([await ended, errors()]).toEqual([7, ""]);
	});
});

describe("without Electron", () => {
	test.each([
		["Ctrl-C to the process group", (started: StartedProcess) => killGroup(started.group, "SIGINT")],
		["SIGTERM to the launcher only", (started: StartedProcess) => started.child.kill("SIGTERM")],
		["closing the terminal", (started: StartedProcess) => killGroup(started.group, "SIGHUP")],
	])("a browser window opens, and %s ends all processes", async (_, terminate) => {
		writeStub("bin/chromium", "wait");
		const started = spawnInGroup(startCommand);
		await waitForStubArgs("bin/chromium");
		expect(started.errors()).toBe("quorate: Electron's program cannot be had here, so the window opens in a browser\n");
		terminate(started);
		expect(await started.ended).toBe(0);
		await expectAllExited("bin/chromium");
		await expect(fetch(started.out().trim())).rejects.toThrow();
	});

	test("a session file given as an argument is opened, and any other file is reported as an error", async () => {
		writeStub("bin/chromium", "wait");
		await quorate(["run", "ping", "--save", join(folder, "homework.quorate"), "--speed", "max"]);
		writeFileSync(join(folder, "essay.quorate"), "My holidays");
		const { group, ended, out } = spawnInGroup([...startCommand, "homework.quorate", "essay.quorate"], {
			INIT_CWD: folder,
		});
		await waitForStubArgs("bin/chromium");
		const client = await connectClient(out().trim());
		const [{ session }, notice] = await Promise.all([nextPush(client, "openFile"), nextPush(client, "notice")]);
		expect([session, notice.text]).toEqual(["homework", `${join(folder, "essay.quorate")} could not be opened.`]);
		killGroup(group, "SIGINT");
		expect(await ended).toBe(0);
	});

	test("a browser that ignores signals is killed", async () => {
		writeStub("bin/chromium", "wait", "trap '' TERM INT HUP; sleep 1000 &");
		const { child, ended } = spawnInGroup(startCommand);
		await waitForStubArgs("bin/chromium");
		child.kill("SIGINT");
		expect(await ended).toBe(0);
		await expectAllExited("bin/chromium");
	});

	test("closing the window stops the server", async () => {
		writeStub("bin/chromium", 'until [ -e "$0.closed" ]; do sleep 0.1; done', "");
		const { ended, out } = spawnInGroup(startCommand);
		await waitForStubArgs("bin/chromium");
		(await connectClient(out().trim())).close();
		writeFileSync(join(folder, "bin/chromium.closed"), "");
		expect(await ended).toBe(0);
		await expect(fetch(out().trim())).rejects.toThrow();
	});

	test.each([
		["Chromium is missing", false],
		["Chromium fails to start", true],
	])("when %s, the URL is opened in the default browser", async (_, hasBrokenBrowser) => {
		if (hasBrokenBrowser) writeStub("bin/chromium", "exit 1", "");
		writeStub("bin/xdg-open", "exit 0", "");
		const { group, ended, out } = spawnInGroup(startCommand);
		expect(await waitForStubArgs("bin/xdg-open")).toEqual([out().trim()]);
		expect((await fetch(out().trim(), { redirect: "manual" })).status).toBe(303);
		killGroup(group, "SIGINT");
		expect(await ended).toBe(0);
	});

	test("a failed Electron download is retried at the next start", async () => {
		let requestCount = 0;
		const mirror = createServer((_, response) => {
			requestCount++;
			response.writeHead(404).end();
		});
		await new Promise<void>((resolve) => mirror.listen(0, "127.0.0.1", resolve));
		const { port } = mirror.address() as AddressInfo;
		const env = {
			ELECTRON_SKIP_BINARY_DOWNLOAD: "",
			ELECTRON_MIRROR: `http://127.0.0.1:${port}/`,
			TMPDIR: folder,
			XDG_CACHE_HOME: folder,
		};
		const stderrLines: string[] = [];
		for (let i = 0; i < 2; i++) {
			const { group, ended, errors, waitForStderr } = spawnInGroup(startCommand, env);
			await waitForStderr(/Open the address above/);
			stderrLines.push(...errors().split("\n").slice(0, 3));
			killGroup(group, "SIGINT");
			await ended;
			expect(requestCount).toBeGreaterThan(0);
			requestCount = 0;
		}
		const expectedLines = [
			"quorate: fetching Electron's program; ELECTRON_SKIP_BINARY_DOWNLOAD=1 does without it",
			expect.stringContaining("404"),
			"quorate: Electron's program cannot be had here, so the window opens in a browser",
		];
		expect(stderrLines).toEqual([...expectedLines, ...expectedLines]);
		mirror.close();
	});

	test("the URL is printed when no browser is installed", async () => {
		const { group, ended, out, waitForStderr } = spawnInGroup(startCommand);
		await waitForStderr(/No browser found\. Open the address above in a browser\.\n/);
		expect(out()).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/\?token=\S+\n$/);
		killGroup(group, "SIGINT");
		expect(await ended).toBe(0);
	});
});

test("Ctrl-C ends all processes when started through npm", async () => {
	writeStub("bin/chromium", "wait");
	const { group, ended } = spawnInGroup(["npm", "start", "--silent"], {
		PATH: `${join(folder, "bin")}:${process.env.PATH}`,
	});
	await waitForStubArgs("bin/chromium");
	killGroup(group, "SIGINT");
	await ended;
	await expectAllExited("bin/chromium");
});
