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

export function toCoreTask(props: CaptionProps, { node, key, index: event, value }: TaskEntry): CoreTask {
	const { program, index, count, origin } = value;
	const percent = Math.floor(value.percent);
	const knownPercent = program === "python" ? null : percent;
	const task = labels.name(program, value);
	const machine = nameOf(props, node);
	const isLost = props.statusOf(node) === "down";
	const number = String((value.block === null ? index : blockIndexOf(value.block)) + 1);
	// Without its number, a task would look like the main process of its Python program.
	const shortText = program === "python" ? `py ${number}` : value.block === null ? program : number;
	return {
		core: Number(key),
		texts: count === 1 ? [program] : [`${program} ${number}`, shortText, number],
		percent,
		state: isLost ? "lost" : (origin?.reason ?? "running"),
		description: isLost ? labels.lost(task, machine) : labels.describe(task, { machine, percent: knownPercent }),
		event,
	};
}

function notesOf({ origin, program, resumedAt, steps }: TaskEntry["value"]): Pick<Handover, "notes" | "namedNotes"> {
	if (origin?.reason === "backup") return { notes: labels.backup, namedNotes: labels.backup.slice(0, 1) };
	const notes = resumedAt === 0 ? labels.restarted : labels.resumed(Math.floor((100 * resumedAt) / steps));
	return { notes, namedNotes: labels.named(program, notes, resumedAt > 0) };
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
		const description = labels.handovers[kind](labels.name(value.program, value), ends);
		return [{ kind, from, to, atUs, ...notesOf(value), description }];
	});
}
