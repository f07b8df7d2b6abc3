/** Commands run through npm: relative paths, and no orphaned processes when npm is terminated. */
import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { rootDirectory } from "../../architecture/files.ts";
import { runAsUser, userEnvironment } from "./user-environment.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-npm-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** npm sets INIT_CWD to the folder in which the user ran it. */
const env = { ...userEnvironment(), INIT_CWD: folder };

test("a relative path is resolved against the folder in which npm was run", () => {
	const lab = join(rootDirectory, "resources/labs/ping");
	runAsUser(lab, "npm", [
		"run",
		"-s",
		"quorate",
		"--",
		"run",
		"lab.yaml",
		"--save",
		join(folder, "typed there.quorate"),
	]);
	expect(existsSync(join(folder, "typed there.quorate"))).toBe(true);
});

/** Pids of npm and its descendants, found by this test's folder in their environment. */
function spawnedPids(): readonly string[] {
	return readdirSync("/proc").filter((pid) => {
		try {
			return readFileSync(`/proc/${pid}/environ`, "utf8").includes(`QUORATE_LIBRARY=${folder}`);
		} catch {
			return false; // not a process, or already exited
		}
	});
}

const scripts = {
	"npm start": { args: ["start"], readyText: "http://" },
	"npm run quorate -- serve": { args: ["run", "-s", "quorate", "--", "serve", "--no-open"], readyText: "http://" },
	"npm test": { args: ["test", "--", "src/core/network"], readyText: "Test files to run" },
} as const;

/** A terminal sends Ctrl-C to the whole process group; a script or the OS signals only npm. */
const terminations = {
	"Ctrl-C": ({ pid = 0 }) => process.kill(-pid, "SIGINT"),
	"SIGTERM for npm alone": (npm) => npm.kill("SIGTERM"),
	"SIGHUP for npm alone": (npm) => npm.kill("SIGHUP"),
	"SIGKILL for npm alone": (npm) => npm.kill("SIGKILL"),
} satisfies { readonly [name: string]: (npm: ChildProcess) => boolean };

// No case for SIGINT to npm only: Debian's shell swallows it, and neither npm nor the program exits.
test.runIf(process.platform === "linux").each<[keyof typeof scripts, keyof typeof terminations]>([
	["npm start", "Ctrl-C"],
	["npm start", "SIGKILL for npm alone"],
	["npm run quorate -- serve", "Ctrl-C"],
	["npm run quorate -- serve", "SIGTERM for npm alone"],
	["npm run quorate -- serve", "SIGHUP for npm alone"],
	["npm test", "Ctrl-C"],
	["npm test", "SIGTERM for npm alone"],
])("%s leaves no process behind after %s", async (script, termination) => {
	const { args, readyText } = scripts[script];
	const npm = spawn("npm", args, {
		cwd: rootDirectory,
		// Without a display, `npm start` opens nothing on this computer.
		env: { ...env, QUORATE_LIBRARY: folder, DISPLAY: "", WAYLAND_DISPLAY: "" },
		detached: true,
		stdio: ["ignore", "pipe", "ignore"],
	});
	await new Promise<void>((resolve) =>
		npm.stdout.setEncoding("utf8").on("data", (text: string) => (text.includes(readyText) ? resolve() : undefined)),
	);
	expect(spawnedPids().length).toBeGreaterThan(1);
	terminations[termination](npm);
	await expect.poll(spawnedPids, { timeout: 60_000 }).toEqual([]);
});
