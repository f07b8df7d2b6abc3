/**
 * Spawns children in their own process groups, and kills each group when this process receives a termination signal.
 */
import { type ChildProcess, type SpawnOptions, spawn, spawnSync } from "node:child_process";

const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
const exitInterrupted = 130;
/** Grace period before SIGKILL. */
const gracePeriodMs = 5_000;

const isWindows = process.platform === "win32";

/** The live children, and the signal that stops each. */
const running = new Map<ChildProcess, NodeJS.Signals>();

function killGroup({ pid }: ChildProcess, signal: NodeJS.Signals): void {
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

function killAllAndExit(): void {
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
 * @param killSignal `SIGKILL` for a program that needs no cleanup
 */
export function spawnGroup(
	program: string,
	args: readonly string[],
	options: SpawnOptions,
	killSignal: NodeJS.Signals,
): ChildProcess {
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
