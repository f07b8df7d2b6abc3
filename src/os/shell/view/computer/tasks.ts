/** The tasks on the machines' cores, and those that have recently changed their machine. Pure. */

import { planIndexOf } from "../../../../shared/plan/plan-index.ts";
import { usPerSecond } from "../../../../shared/units.ts";
import type { CoreTask, Handover } from "../../../../shared/view/computer.ts";
import { isInMemory, selectFacts, selectRemovedFacts, type TypedEntry } from "../../../../shared/view/members.ts";
import type { CaptionProps } from "../../../../shared/view/view.ts";
import { coreUsed } from "../../../jobs/fact-names.ts";
import { computerStrings } from "./strings.ts";

const labels = computerStrings.tasks;

export const handoverDurationUs = 10 * usPerSecond;
/** No fact tells when a machine crashed, so this counts from the task's last progress. */
const orphanDurationUs = 15 * usPerSecond;

export type TaskEntry = TypedEntry<typeof coreUsed>;

export interface Tasks {
	readonly running: readonly TaskEntry[];
	/** On machines that are down. */
	readonly lost: readonly TaskEntry[];
	/** The last few that have left their core. */
	readonly ended: readonly TaskEntry[];
}

export interface TimedHandover extends Handover {
	readonly atUs: number;
}

const startUsOf = ({ atUs, value }: TaskEntry): number => atUs - value.elapsedUs;
const nameOf = ({ plan }: CaptionProps, node: number): string => plan.nodes[node]?.name ?? "";

/** The index of a block in its file, from its name `FILE/INDEX`. */
export const blockIndexOf = (block: string): number => Number(block.slice(block.lastIndexOf("/") + 1));

/** Ascending, each once. */
export function machinesOf(entries: readonly { readonly node: number }[]): readonly number[] {
	return [...new Set(entries.map(({ node }) => node))].sort((a, b) => a - b);
}

export function readTasks(props: CaptionProps): Tasks {
	const { atUs, cluster, statusOf } = props;
	const all = selectFacts(props, coreUsed);
	const running = all.filter((entry) => isInMemory(props, entry));
	const ended = selectRemovedFacts(props, coreUsed).map(({ entry }) => entry);
	const successors = new Map(
		[...ended, ...all].flatMap((entry) => {
			const { job, origin } = entry.value;
			return origin === null ? [] : [[`${job} ${origin.from}`, entry] as const];
		}),
	);
	const isRecentlyLost = (entry: TaskEntry): boolean => {
		if (statusOf(entry.node) !== "down" || entry.atUs < (cluster?.nodes[entry.node]?.restartedUs ?? 0)) return false;
		const successor = successors.get(`${entry.value.job} ${nameOf(props, entry.node)}`);
		if (successor === undefined) return atUs - entry.atUs < orphanDurationUs;
		return atUs - startUsOf(successor) < handoverDurationUs;
	};
	return { running, lost: all.filter(isRecentlyLost), ended };
}

interface TaskName {
	/** For a sentence. */
	readonly name: string;
	/** For a pill, from the longest. */
	readonly texts: readonly [string, ...string[]];
	/** It is a process by itself, or the main process of a user's program. */
	readonly isWhole: boolean;
}

function nameTask({ program, pid, index, count, block, own }: TaskEntry["value"]): TaskName {
	if (own !== undefined && program !== "python") {
		const number = (program === "map" ? own.process : index) + 1;
		const name = labels.partOf(`${program} ${labels.task(number)}`, own.file, pid);
		return { name, texts: labels.stage(program, number), isWhole: false };
	}
	if (own?.process === 0) return { name: labels.process(own.file, pid), texts: labels.main(own.file), isWhole: true };
	if (own !== undefined) {
		const task = labels.task(own.process);
		return { name: labels.partOf(task, own.file, pid), texts: [task, String(own.process)], isWhole: false };
	}
	if (count === 1) return { name: labels.process(program, pid), texts: [program], isWhole: true };
	const number = String((block === null ? index : blockIndexOf(block)) + 1);
	return {
		name: labels.partOf(labels.task(index + 1), program, pid),
		texts: [`${program} ${number}`, block === null ? program : number, number],
		isWhole: false,
	};
}

export function toCoreTask(props: CaptionProps, { node, key, index: event, value }: TaskEntry): CoreTask {
	const { origin } = value;
	const { name: task, texts, isWhole } = nameTask(value);
	const percent = value.own === undefined ? Math.floor(value.percent) : null;
	const machine = nameOf(props, node);
	const isLost = props.statusOf(node) === "down";
	const hasOriginText = origin?.reason === "takeover" && !isWhole && !isLost;
	return {
		core: Number(key),
		texts: hasOriginText ? [...labels.from(texts[0], origin.from), ...texts] : texts,
		percent,
		state: isLost ? "lost" : (origin?.reason ?? "running"),
		description: isLost ? labels.lost(task, machine) : labels.describe(task, { machine, percent }),
		event,
	};
}

function notesOf(task: TaskEntry["value"]): Pick<Handover, "notes" | "namedNotes"> {
	const { origin, program, own, resumedAt, steps } = task;
	if (origin?.reason === "backup") return { notes: labels.backup, namedNotes: labels.backup.slice(0, 1) };
	const notes = resumedAt === 0 ? labels.restarted : labels.resumed(Math.floor((100 * resumedAt) / steps));
	return {
		notes,
		namedNotes: labels.named(own === undefined ? program : nameTask(task).texts[0], notes, resumedAt > 0),
	};
}

/** @param latestPid the backups of this process stay after they have ended, because they last only a moment */
export function readTaskHandovers(
	props: CaptionProps,
	{ running, ended }: Tasks,
	latestPid: number | undefined,
): readonly TimedHandover[] {
	const { vertexOf } = planIndexOf(props.plan);
	const stays = ({ value }: TaskEntry): boolean => value.origin?.reason !== "backup" || value.pid === latestPid;
	const onCores = selectFacts(props, coreUsed);
	/** It was given to a machine that had crashed already, so nothing has moved. */
	const hasNeverRun = ({ job, resumedAt }: TaskEntry["value"], from: number): boolean =>
		resumedAt === 0 &&
		props.statusOf(from) === "down" &&
		![...onCores, ...ended].some(({ node, value }) => node === from && value.job === job);
	return [...running, ...ended.filter(stays)].flatMap((entry): readonly TimedHandover[] => {
		const { node: to, value } = entry;
		const atUs = startUsOf(entry);
		if (value.origin === null || props.atUs - atUs >= handoverDurationUs) return [];
		const { reason: kind } = value.origin;
		const from = vertexOf(value.origin.from);
		if (from === undefined || from === to || hasNeverRun(value, from)) return [];
		const ends = { from: value.origin.from, to: nameOf(props, to) };
		const description = labels.handovers[kind](nameTask(value).name, ends);
		return [{ kind, from, to, atUs, ...notesOf(value), description }];
	});
}
