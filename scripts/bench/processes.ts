/** Memory and CPU time of the benchmark's descendant processes. Linux only. */
import { readdirSync, readFileSync } from "node:fs";
import { rounded } from "./result.ts";

/** The unit of CPU times in /proc is a hundredth of a second. */
const msPerTick = 10;

interface ProcessUsage {
	readonly id: number;
	readonly parent: number;
	readonly peakKb: number;
	readonly cpuMs: number;
}

function readUsage(id: number): ProcessUsage {
	// The fields after the command's name; see proc_pid_stat(5).
	const fields = readFileSync(`/proc/${id}/stat`, "utf8")
		.replace(/^.*\) /s, "")
		.split(" ")
		.map(Number);
	const [parent = 0, userTicks = 0, systemTicks = 0] = [fields[1], fields[11], fields[12]];
	const peakKb = Number(/^VmHWM:\s+(\d+)/m.exec(readFileSync(`/proc/${id}/status`, "utf8"))?.[1] ?? 0);
	return { id, parent, peakKb, cpuMs: (userTicks + systemTicks) * msPerTick };
}

export function descendantProcesses(rootId = process.pid): readonly ProcessUsage[] {
	const all = readdirSync("/proc").flatMap((name) => {
		try {
			return /^\d+$/.test(name) ? [readUsage(Number(name))] : [];
		} catch {
			return []; // the process has just exited
		}
	});
	const descendantsOf = (id: number): readonly ProcessUsage[] =>
		all.filter(({ parent }) => parent === id).flatMap((child) => [child, ...descendantsOf(child.id)]);
	return descendantsOf(rootId);
}

/** Sum of the peak resident memory of all descendant processes. Shared pages count once per process. */
export function peakMb(): number {
	return rounded(descendantProcesses().reduce((sum, { peakKb }) => sum + peakKb, 0) / 1_024);
}

/** A process and its descendants. */
export function processTree(rootId: number): readonly ProcessUsage[] {
	return [readUsage(rootId), ...descendantProcesses(rootId)];
}

/** The proportional set size, which divides each shared page among the processes that use it. */
export function readPssMb(id: number): number {
	return Number(/^Pss:\s+(\d+)/m.exec(readFileSync(`/proc/${id}/smaps_rollup`, "utf8"))?.[1]) / 1_024;
}
