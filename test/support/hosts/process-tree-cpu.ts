/**
 * CPU time of a process and all its descendants, from Linux's /proc. `process.cpuUsage` would miss most of a browser
 * test's cost, which is in the browser and the host.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";

/** USER_HZ, the unit of the times in /proc. */
const ticksPerSecond = 100;
/** utime, stime, cutime and cstime in proc_pid_stat(5), counted from the field after the command's name. */
const timeFields = { start: 11, end: 15 };

/** @returns undefined if the process or thread has exited */
function unlessExited<Value>(read: () => Value): Value | undefined {
	try {
		return read();
	} catch (error) {
		const { code } = error as NodeJS.ErrnoException;
		if (code === "ENOENT" || code === "ESRCH") return undefined;
		throw error;
	}
}

/** Includes the children that the process has waited for. */
function ticksOf(pid: string): number {
	const stat = unlessExited(() => readFileSync(`/proc/${pid}/stat`, "latin1"));
	if (stat === undefined) return 0;
	// The command's name is in parentheses, and may contain spaces and parentheses itself.
	const fields = stat.slice(stat.lastIndexOf(") ") + 2).split(" ");
	return fields.slice(timeFields.start, timeFields.end).reduce((sum, field) => sum + Number(field), 0);
}

/** Each thread lists the children that it started. */
function childrenOf(pid: string): readonly string[] {
	const threads = unlessExited(() => readdirSync(`/proc/${pid}/task`)) ?? [];
	const lists = threads.map((thread) =>
		unlessExited(() => readFileSync(`/proc/${pid}/task/${thread}/children`, "latin1")),
	);
	return lists.flatMap((list) => list?.match(/\d+/g) ?? []);
}

/**
 * User and system time since this process started. A descendant that outlives its parent drops out of the sum.
 * @returns undefined on a system that does not list children in /proc
 */
export function readProcessTreeCpuSeconds(): number | undefined {
	if (!existsSync("/proc/thread-self/children")) return undefined;
	const pids = new Set([String(process.pid)]);
	let ticks = 0;
	for (const pid of pids) {
		ticks += ticksOf(pid);
		for (const child of childrenOf(pid)) pids.add(child);
	}
	return ticks / ticksPerSecond;
}
