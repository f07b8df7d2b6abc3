/** Words what the cluster does for a user's processes after a fault. Pure. */
import { capitalise } from "../../../shared/check/check-sentence.ts";
import { joinWithAnd } from "../../../shared/command/wording.ts";
import type { Reaction, RunEvents } from "../../../shared/narration/narration.ts";
import { who } from "../../../shared/narration/turning-point.ts";
import { pluralise } from "../../../shared/plural.ts";
import { isWholeProcess, type TaskRecord } from "./processes.ts";

/** A task that another machine has taken over, or runs too. */
export interface Handover {
	readonly task: TaskRecord;
	readonly from: string;
	readonly to: string;
	isDone: boolean;
}

type Names = Pick<RunEvents, "plan" | "nodeOf">;

const namedMachinesMax = 2;
const numberWords = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

const distinct = <Item>(items: readonly Item[]): readonly Item[] => [...new Set(items)];

/** "rack I" for `rack-i`, and "Tokyo" for `tokyo`. */
function regionText(region: string): string {
	const [first = "", ...others] = region.split(/[-_]+/);
	return others.length === 0 ? capitalise(first) : [first, ...others.map(capitalise)].join(" ");
}

/** "on b3", "in rack I", "on 7 machines" */
function placeText(all: readonly string[], { plan, nodeOf }: Names): string {
	const machines = distinct(all);
	if (machines.length <= namedMachinesMax) return `on ${joinWithAnd(machines)}`;
	const [region = -1, ...others] = distinct(machines.map((name) => plan.nodes[nodeOf(name)]?.region ?? -1));
	const name = others.length === 0 ? plan.regions[region] : undefined;
	return name === undefined ? `on ${pluralise(machines.length, "machine")}` : `in ${regionText(name)}`;
}

/** "process", "task", "50 tasks" */
function workText(tasks: readonly TaskRecord[]): string {
	const areWhole = tasks.every(isWholeProcess);
	if (tasks.length === 1) return areWhole ? "process" : "task";
	return areWhole ? pluralise(tasks.length, "process", "processes") : pluralise(tasks.length, "task");
}

const verb = (count: number, plural: string): string => (count === 1 ? `${plural}s` : plural);

/** @param tasks those whose machine has stopped */
export function describeStranded(tasks: readonly TaskRecord[], { nodeOf }: Names): Reaction {
	const nodes = distinct(tasks.map(({ owner }) => nodeOf(owner ?? "")));
	return { text: `${who} ${workText(tasks)} ${verb(tasks.length, "stand")} still`, nodes };
}

/** @param tasks those that were taken from a silent machine, and have no other one yet */
export function describeDisplaced(tasks: readonly TaskRecord[], { nodeOf }: Names): Reaction {
	const nodes = distinct(tasks.map(({ task }) => nodeOf(task?.handover?.from ?? "")));
	const subject = tasks.every(isWholeProcess) ? `${who} ${workText(tasks)}` : `${tasks.length} of ${who} tasks`;
	return { text: `${subject} ${verb(tasks.length, "wait")} for a free core`, nodes };
}

export function describeBacklog(count: number): string {
	return `${pluralise(count, "task")} ${verb(count, "wait")} for a free core`;
}

export function describeTakeovers(handovers: readonly Handover[], run: Names): Reaction {
	const action = handovers.every(({ isDone }) => isDone) ? "finished" : verb(handovers.length, "continue");
	const place = placeText(
		handovers.map(({ to }) => to),
		run,
	);
	const nodes = distinct(handovers.map(({ from }) => run.nodeOf(from)));
	return { text: `${who} ${workText(handovers.map(({ task }) => task))} ${action} ${place}`, nodes };
}

export function describeBackups(handovers: readonly Handover[], run: Names): Reaction {
	const machines = distinct(handovers.map(({ to }) => to));
	const nodes = distinct(handovers.map(({ from }) => run.nodeOf(from)));
	const isDone = handovers.every((handover) => handover.isDone);
	if (!handovers.every(({ task, to }) => task.task?.near.includes(to))) {
		const action = isDone ? "also ran" : `also ${verb(handovers.length, "run")}`;
		return {
			text: `${who} ${workText(handovers.map(({ task }) => task))} ${action} ${placeText(machines, run)}`,
			nodes,
		};
	}
	const subject = machines.length === 1 ? "a machine" : `${numberWords[machines.length] ?? machines.length} machines`;
	const [copies, object] =
		handovers.length === 1 ? [`a copy of ${who} block`, "it"] : [`copies of ${who} blocks`, "them"];
	const isSearch = handovers.every(({ task }) => task.program === "grep");
	const [plural, singular, past] = isSearch ? ["search", "searches", "searched"] : ["count", "counts", "counted"];
	const action = isDone ? past : machines.length === 1 ? singular : plural;
	return { text: `${subject} with ${copies} ${action} ${object} too`, nodes };
}

/** @param machines the receiver of each new copy */
export function describeNewCopies(machines: readonly string[], run: Names): Reaction {
	const text =
		machines.length === 1
			? `a new copy was made ${placeText(machines, run)}`
			: `${pluralise(machines.length, "new copy", "new copies")} were made`;
	return { text, nodes: [] };
}
