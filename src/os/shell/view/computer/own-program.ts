/** The way of a command that runs a user's program: `python` with its pools, or `mapreduce`. Pure. */

import { planIndexOf } from "../../../../shared/plan/plan-index.ts";
import type { CommandWay } from "../../../../shared/view/computer.ts";
import { selectFacts, selectMemoryFacts, type TypedEntry } from "../../../../shared/view/members.ts";
import { namesOf } from "../../../../shared/view/node-shelves.ts";
import type { CaptionProps } from "../../../../shared/view/view.ts";
import { partShuffled } from "../../../jobs/fact-names.ts";
import { mapReduceAdvanced, poolAdvanced } from "../../fact-names.ts";
import { baseNameOf, computerStrings, type TaskCounts } from "./strings.ts";
import { machinesOf, type TaskEntry, type Tasks } from "./tasks.ts";

const labels = computerStrings.command;

type MapReduceState = TypedEntry<typeof mapReduceAdvanced>["value"];

export interface OwnProcess {
	readonly pid: number;
	readonly firstJob: number;
	readonly file: string;
	/** Of the event that announced it. */
	readonly index: number;
}

/** A core still shows a task for a moment after its end, so the shell's counts have priority. */
function countTasks(
	onCores: readonly TaskEntry[],
	{ taskCount, doneCount, stoppedCount }: Record<"taskCount" | "doneCount" | "stoppedCount", number>,
): TaskCounts {
	const openCount = taskCount - doneCount - stoppedCount;
	const runningCount = Math.min(openCount, new Set(onCores.map(({ value }) => value.own?.process)).size);
	return { doneCount, runningCount, waitingCount: openCount - runningCount, stoppedCount };
}

function readPythonWay(props: CaptionProps, { pid, file }: OwnProcess, { running, ended }: Tasks): CommandWay {
	const pool = selectMemoryFacts(props, poolAdvanced).find(({ key }) => key === String(pid))?.value;
	const first = labels.startOwn(file, pool?.taskCount ?? 0);
	if (pool === undefined) {
		const machines = machinesOf([...running, ...ended].toSorted((a, b) => b.index - a.index).slice(0, 1));
		if (machines.length === 0) return { first };
		return { first, second: { texts: labels.run(namesOf(props.plan, machines)), subject: "tasks", machines } };
	}
	const workers = running.filter(({ value }) => value.own?.process !== 0);
	const texts = labels.pool(countTasks(workers, pool));
	return { first, second: { texts, subject: "tasks", machines: machinesOf(running) } };
}

function readShuffle(
	props: CaptionProps,
	process: OwnProcess,
	state: MapReduceState,
): NonNullable<CommandWay["shuffle"]> {
	const { phase, mapCount, mappedCount, reducerCount: count, reducedCount: doneCount } = state;
	const own = selectFacts(props, partShuffled).filter(
		({ index, value }) => value.pid === process.pid && index > process.index,
	);
	// After a takeover, a reducer fetches its lines again.
	const parts = [...new Map(own.map((entry) => [entry.value.reducer, entry])).values()];
	const { vertexOf } = planIndexOf(props.plan);
	/** A machine that is down is asked, but sends nothing. */
	const sendersOf = ({ value }: (typeof parts)[number]): readonly number[] =>
		value.sources
			.flatMap((source) => vertexOf(source) ?? [])
			.filter((source) => value.state !== "fetching" || props.statusOf(source) !== "down");
	const flows = [...Map.groupBy(parts, ({ node }) => node)].flatMap(([to, fetches]) =>
		[...new Set(fetches.flatMap(sendersOf))].flatMap((from) => (from === to ? [] : { from, to })),
	);
	if (phase === "failed" || phase === "stopped") return { texts: labels.shuffle.stopped, flows };
	const fetchedCount = parts.filter(({ value }) => value.state === "done").length;
	if (fetchedCount < count && doneCount === 0)
		return { texts: mappedCount < mapCount ? labels.shuffle.waiting : labels.shuffle.fetching(count), flows };
	const bytes = parts.reduce((sum, { value }) => sum + value.bytes, 0);
	return { texts: labels.shuffle.done({ bytes, doneCount, count }), flows };
}

function readMapReduceWay(
	props: CaptionProps,
	{ process, state }: { readonly process: OwnProcess; readonly state: MapReduceState },
	{ running }: Tasks,
): CommandWay {
	const { phase, mapCount: taskCount, mappedCount: doneCount } = state;
	const stoppedCount = phase === "map" || phase === "reduce" ? 0 : taskCount - doneCount;
	const mappers = running.filter(({ value }) => value.program === "map");
	const counts = countTasks(mappers, { taskCount, doneCount, stoppedCount });
	const machines = counts.runningCount === 0 ? [] : machinesOf(mappers);
	return {
		first: labels.startMapReduce(process.file, baseNameOf(state.reducer)),
		second: { texts: labels.map(counts), subject: "tasks", machines },
		...(state.reducerCount > 0 && { shuffle: readShuffle(props, process, state) }),
	};
}

export function readProgramWay(props: CaptionProps, process: OwnProcess, tasks: Tasks): CommandWay {
	// After a crash of the laptop, PIDs begin again.
	const isOwn = ({ value }: TaskEntry): boolean => value.pid === process.pid && Number(value.job) >= process.firstJob;
	const own = { ...tasks, running: tasks.running.filter(isOwn), ended: tasks.ended.filter(isOwn) };
	const state = selectMemoryFacts(props, mapReduceAdvanced).find(({ value }) => value.pid === process.pid)?.value;
	return state === undefined ? readPythonWay(props, process, own) : readMapReduceWay(props, { process, state }, own);
}
