/**
 * Spawns children in their own process groups, and kills each group when this process receives a termination signal.
 */
import { spawn, spawnSync } from "node:child_process";

const signals = /** @type {const} */ (["SIGINT", "SIGTERM", "SIGHUP"]);
const exitInterrupted = 130;
/** Grace period before SIGKILL. */
const gracePeriodMs = 5_000;

const isWindows = process.platform === "win32";

/** @type {Map<import("node:child_process").ChildProcess, NodeJS.Signals>} live children and the signal that stops each */
const running = new Map();

/**
 * @param {import("node:child_process").ChildProcess} child
 * @param {NodeJS.Signals} signal
 */
function killGroup({ pid }, signal) {
	if (pid === undefined) return;
	// Windows has no process groups; `taskkill /T` kills the process tree.
	if (isWindows) spawnSync("taskkill", ["/pid", String(pid), "/T", "/F"], { stdio: "ignore" });
	else {
		try {
			process.kill(-pid, signal);
		} catch {
			// the group has already exited
		}
	}
}

function killAllAndExit() {
	for (const [child, killSignal] of running) killGroup(child, killSignal);
	setTimeout(() => {
		for (const child of running.keys()) killGroup(child, "SIGKILL");
		process.exit(exitInterrupted);
	}, gracePeriodMs).unref();
	const poll = setInterval(() => {
		if (running.size > 0) return;
		clearInterval(poll);
		process.exit(exitInterrupted);
	}, 50);
}

/**
 * Like `spawn`, in a new process group.
 * @param {string} program
 * @param {readonly string[]} args
 * @param {import("node:child_process").SpawnOptions} options
 * @param {NodeJS.Signals} [killSignal] `SIGKILL` for a program that needs no cleanup
 */
export function spawnGroup(program, args, options, killSignal = "SIGTERM") {
	if (running.size === 0) for (const signal of signals) process.once(signal, killAllAndExit);
	const child = spawn(program, args, { ...options, detached: !isWindows });
	running.set(child, killSignal);
	child.once("error", () => running.delete(child));
	child.once("exit", () => {
		running.delete(child);
		// Kill orphaned descendants.
		killGroup(child, "SIGKILL");
	});
	return child;
}
