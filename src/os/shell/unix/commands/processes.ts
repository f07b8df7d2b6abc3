/** The commands for processes: ps, top, kill, wait, move. Only `ps -l` and `move` name machines. Pure. */
import type { Task } from "../../../../core/node-api.ts";
import { pluraliseUngrouped } from "../../../../shared/plural.ts";
import type { JobRecord } from "../../../jobs/records.ts";
import { type Call, type UnixCommand, unlimited } from "../call.ts";
import { shown } from "../shell-error.ts";
import type { Cluster, Load, ProcessStatus } from "../system.ts";
import { formatTable } from "./columns.ts";

const unknownProgress = "-";

/** One entry for each core that these jobs use. A Python program can share its core with one of its tasks. */
export function machinesOf(jobs: readonly JobRecord[], cores: Load["cores"]): readonly string[] {
	const freeCores = new Map(cores);
	return jobs
		.flatMap(({ owner, helper }) => [owner ?? [], helper ?? []].flat())
		.filter((machine) => {
			const count = freeCores.get(machine) ?? 0;
			freeCores.set(machine, count - 1);
			return count > 0;
		});
}

function percentDone({ stepCount, unfinished }: ProcessStatus): string {
	if (stepCount === null) return unknownProgress;
	const remaining = unfinished.reduce((sum, { steps, done }) => sum + steps - done, 0);
	return `${stepCount === 0 ? 100 : Math.floor((100 * (stepCount - remaining)) / stepCount)}%`;
}

function formatProcesses({ processes, cores }: Load): string {
	const rows = processes.map((process) => [
		String(process.pid),
		String(machinesOf(process.unfinished, cores).length),
		percentDone(process),
		process.commandLine,
	]);
	return formatTable([["PID", "CORES", "DONE", "COMMAND"], ...rows]);
}

/** One row for each task that has a core, and one for those that wait. */
function formatTasks({ processes, cores }: Load): string {
	const rows = processes.flatMap(({ pid, commandLine, stepCount, unfinished }) => {
		const running = unfinished.flatMap((job) =>
			machinesOf([job], cores).map((machine) => {
				const percent = stepCount === null ? unknownProgress : `${Math.floor((100 * job.done) / job.steps)}%`;
				return [String(pid), machine === job.helper ? `${machine} (backup)` : machine, percent, commandLine];
			}),
		);
		const waiting = unfinished.filter((job) => machinesOf([job], cores).length === 0).length;
		return waiting === 0 ? running : [...running, [String(pid), `${waiting} waiting`, "", commandLine]];
	});
	return formatTable([["PID", "MACHINE", "DONE", "COMMAND"], ...rows], "rlrl");
}

export const ps: UnixCommand = {
	word: "ps",
	usage: "[-l]",
	means: "Lists your processes, with their cores and progress. -l shows the machine of each task.",
	options: "raw",
	argumentsMax: unlimited,
	run(call) {
		// There is one user, so the options that select more processes or columns change nothing.
		const unknown = call.args.find((word) => !/^-?[aAefluxw]+$/.test(word));
		if (unknown !== undefined) call.unsupported(`${shown(unknown)} is not supported`);
		const format = call.args.some((word) => word.includes("l")) ? formatTasks : formatProcesses;
		return call.system.report(function* (cluster) {
			return format(yield* cluster.load());
		});
	},
};

export const top: UnixCommand = {
	word: "top",
	usage: "",
	means: "Shows how many cores the computer has, and what keeps them busy.",
	run: ({ system }) =>
		system.report(function* (cluster) {
			const load = yield* cluster.load();
			const cores = [...load.cores.values()].reduce((sum, count) => sum + count, 0);
			const summary = `${pluraliseUngrouped(cores, "core")}, ${machinesOf(load.jobs, load.cores).length} busy\n`;
			return load.processes.length === 0 ? summary : summary + formatProcesses(load);
		}),
};

const noSuchProcess = "No such process";

/** Takes `2` and `%2`. */
function readPid(call: Call, text: string): number {
	if (!/^%?\d{1,9}$/.test(text)) call.refuseArgument(text, "expected the number of a process; ps lists them");
	return Number(text.replace("%", ""));
}

/** The signals that end a process. */
const signalPattern = /^-(2|9|15|(SIG)?(INT|KILL|TERM))$/i;

export const kill: UnixCommand = {
	word: "kill",
	usage: "[-9] PID...",
	means: "Ends a process. ps shows its number, the PID.",
	options: "raw",
	argumentsMax: unlimited,
	run(call) {
		const words = signalPattern.test(call.args[0] ?? "") ? call.args.slice(1) : call.args;
		const option = words.find((word) => word.startsWith("-"));
		if (option !== undefined) call.unsupported(`the option ${shown(option)} is not supported`);
		if (words.length === 0) call.refuseWithUsage("an argument is missing");
		const pids = words.map((word) => readPid(call, word));
		return call.system.report((cluster) => {
			for (const pid of pids) if (!cluster.pids().includes(pid)) call.refuseArgument(String(pid), noSuchProcess);
			for (const pid of pids) cluster.kill(pid);
			return "";
		});
	},
};

export const wait: UnixCommand = {
	word: "wait",
	usage: "[PID...]",
	means: "Waits until the processes in the background have ended.",
	argumentsMax: unlimited,
	*run(call) {
		const pids = call.args.map((word) => readPid(call, word));
		yield* call.system.report(function* (cluster) {
			for (const pid of pids.length === 0 ? cluster.pids() : pids) yield* cluster.waitFor(pid);
			return "";
		});
		call.status = yield* call.collect(pids);
		return "";
	},
};

function* moveProcess(call: Call, cluster: Cluster, pid: number, machine: string): Task<string> {
	const refuse = (reason: string): never => call.refuseArgument(String(pid), reason);
	const { processes, jobs, cores } = yield* cluster.load();
	const process = processes.find((candidate) => candidate.pid === pid) ?? refuse(noSuchProcess);
	if (process.taskCount > 1) refuse("only a process with one task can be moved");
	const job = process.unfinished[0] ?? refuse("the process has just ended");
	if (job.owner === null) refuse("the process is still waiting for a core");
	if (job.owner === machine) return `process ${pid} already runs on ${machine}\n`;
	const coreCount =
		cores.get(machine) ?? call.refuseArgument(machine, "no machine of this name is up; nodes lists them");
	const others = jobs.filter(({ id }) => id !== job.id);
	if (machinesOf(others, cores).filter((name) => name === machine).length >= coreCount)
		call.refuseArgument(machine, "all its cores are busy");
	if (!(yield* cluster.move(job, machine))) refuse("the process has just ended");
	return `process ${pid} moves from ${job.owner} to ${machine}\n`;
}

export const move: UnixCommand = {
	word: "move",
	usage: "PID MACHINE",
	means: "Lets a process with one task continue on another machine. To rename a file, use mv.",
	argumentsMin: 2,
	argumentsMax: 2,
	run(call) {
		const [pidText = "", machine = ""] = call.args;
		const pid = readPid(call, pidText);
		return call.system.report((cluster) => moveProcess(call, cluster, pid, machine));
	},
};
