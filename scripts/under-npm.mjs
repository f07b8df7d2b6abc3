/** Workarounds for running under `npm run`, which changes the working directory and does not forward every signal. */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { rootDirectory } from "./build-state.mjs";

const pollMs = 500;
const exitInterrupted = 130;

/** Returns to the directory in which the user ran npm, so that relative paths resolve as expected. */
export function restoreWorkingDirectory() {
	const initialCwd = process.env.INIT_CWD;
	if (initialCwd && resolve(process.cwd()) === resolve(rootDirectory)) process.chdir(initialCwd);
}

/** @param {number} pid */
export function isAlive(pid) {
	try {
		process.kill(pid, 0);
		return true;
	} catch {
		return false; // no such process
	}
}

/**
 * npm runs scripts through a shell. Most shells exec the script, but Debian's dash stays as its parent and outlives
 * npm.
 * @returns {number} the pid of npm
 */
function npmPid() {
	try {
		const [, name, parent] = /\((.*)\) \S+ (\d+)/s.exec(readFileSync(`/proc/${process.ppid}/stat`, "utf8")) ?? [];
		return name === "sh" || name === "dash" ? Number(parent) : process.ppid;
	} catch {
		return process.ppid; // not Linux
	}
}

let isWatchingNpm = false;

/** Exits when npm does. npm forwards SIGINT and SIGTERM, but cannot when it is killed itself. */
export function exitWithNpm() {
	if (process.env.npm_lifecycle_event === undefined || isWatchingNpm) return;
	isWatchingNpm = true;
	const parent = process.ppid;
	const npm = npmPid();
	const timer = setInterval(() => {
		if (process.ppid === parent && isAlive(npm)) return;
		clearInterval(timer);
		// Emit instead of kill: on Windows a real signal terminates the process before its handlers run.
		if (!process.emit("SIGTERM", "SIGTERM")) process.exit(exitInterrupted);
	}, pollMs);
	timer.unref();
}
