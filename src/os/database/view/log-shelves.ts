/** The logs of a primary and its replicas, and the acknowledged writes that a failover or a wipe has lost. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { entriesDropped, includes, type Position, serverService, writeAcknowledged } from "../fact-names.ts";
import { epochAt, latestOnDisk, type ServerRow, type ShardLogs, selectIndexes } from "./log-model.ts";
import { logShelfStrings as labels } from "./log-strings.ts";

const slots = 6;
const lostPlace = "lost-writes";

export function placeLogs(plan: Plan): readonly ShelfPlace[] {
	const look = { slots, sample: "999", hasNote: true };
	const logs = nodesWith(plan, serverService).map(
		(node): ShelfPlace => ({
			...look,
			id: placeId("db-log", node),
			owner: "node",
			nodes: [node],
			showsGaps: true,
			noun: labels.entryNoun,
		}),
	);
	return [
		...logs,
		{
			...look,
			id: lostPlace,
			owner: "lab",
			nodes: [],
			title: labels.lostTitle,
			noun: labels.lostNoun,
			countsMissing: true,
		},
	];
}

/** An entry that stands out, with its own text and legend. */
export type MarkedEntry = Position & Pick<Token, "text" | "legend">;

export interface LogOptions {
	/** The number that an entry shows. */
	readonly shown: keyof Position;
	readonly marked?: readonly MarkedEntry[];
	/** A write counts as lost only once no running server has it any more. */
	readonly waitsForDrop?: boolean;
}

function listEntries(row: ServerRow, indexes: readonly number[], { shown, marked }: LogOptions): readonly Token[] {
	return indexes.flatMap((selected, slot) => {
		// Numbers that jump would suggest that the entries between them are lost. So the first of those stands for all.
		const next = (indexes[slot - 1] ?? selected - 1) + 1;
		const endsJump = selected > next && selected < row.length && indexes[slot + 1] === selected + 1;
		const index = endsJump ? next : selected;
		const epoch = epochAt(row.history, index);
		if (epoch === undefined) return [];
		const ifAcknowledged = index > row.length - row.divergedCount ? "bad" : "held";
		const state = index <= row.acknowledgedLength ? ifAcknowledged : "pending";
		const mark = endsJump ? undefined : marked?.find((entry) => entry.index === index && entry.epoch === epoch);
		return {
			slot,
			text: endsJump ? labels.skipped : (mark?.text ?? labels.number({ index, epoch }[shown])),
			state: mark !== undefined && state === "held" ? "new" : state,
			hue: Math.max(0, epoch - 1),
			legend: state === "held" ? (mark?.legend ?? labels.heldLegend(shown, epoch)) : labels.legends[state],
			description: labels.entry({ index, epoch }, state),
			event: row.logEventIndex,
			eventNote: labels.latestChange,
		};
	});
}

/** The entries of one epoch, from `first` to `last`. */
interface LostRange {
	readonly epoch: number;
	readonly first: number;
	readonly last: number;
	/** False if no log tells any more where the epoch began. The range then has only its last write. */
	readonly isComplete: boolean;
	readonly event: number;
}

/** A primary acknowledges in the order of its log, so the last acknowledgement of an epoch covers the earlier writes. */
function findLostRanges(props: CaptionProps, { rows, newest }: ShardLogs): readonly LostRange[] {
	const kept = rows.find(({ node }) => node === newest.node)?.history ?? [];
	const lost = selectFacts(props, writeAcknowledged)
		.filter(({ value }) => !includes(kept, value))
		.sort((a, b) => a.value.epoch - b.value.epoch || a.value.index - b.value.index);
	const findFirst = (epoch: number): number | undefined => {
		const survivor = kept.find((last) => last.epoch === epoch);
		if (survivor !== undefined || epoch === 1) return (survivor?.index ?? 0) + 1;
		const holder = rows.find(({ history }) => history.some((last) => last.epoch === epoch));
		// The entry that begins a later epoch is no write.
		return holder && (holder.history.findLast((last) => last.epoch < epoch)?.index ?? 0) + 2;
	};
	return [...new Map(lost.map((fact) => [fact.value.epoch, fact]))].map(([epoch, { value, index: event }]) => {
		const first = findFirst(epoch);
		const last = value.index;
		return { epoch, first: Math.min(last, first ?? last), last, isComplete: first !== undefined, event };
	});
}

const isStillHeld = ({ epoch, last }: LostRange, { rows }: ShardLogs): boolean =>
	rows.some(({ status, history }) => status === "up" && includes(history, { epoch, index: last }));

function readLost(all: readonly LostRange[], shard: ShardLogs, { waitsForDrop }: LogOptions): Shelf {
	const ranges = waitsForDrop ? all.filter((range) => !isStillHeld(range, shard)) : all;
	const none = all.length === 0 ? labels.none : labels.noneYet;
	const count = ranges.reduce((sum, { first, last }) => sum + last - first + 1, 0);
	const listed = ranges.flatMap(({ epoch, first, last, event }) =>
		Array.from({ length: Math.min(slots, last - first + 1) }, (_, offset) => ({
			epoch,
			index: first + offset,
			last,
			event,
		})),
	);
	const tokens = listed.slice(0, slots).map(
		(write, slot): Token => ({
			slot,
			text: labels.number(write.index),
			state: "missing",
			legend: labels.legends.missing,
			description: labels.entry(write, "missing"),
			event: write.event,
			eventNote: write.index === write.last ? undefined : labels.lastLost(write.last),
		}),
	);
	const isExact = ranges.every(({ isComplete }) => isComplete);
	return {
		place: lostPlace,
		tokens,
		// The new log has other entries with the same numbers.
		title: count === 0 ? undefined : labels.lostFromTitle,
		unlistedCount: count - tokens.length,
		note: count === 0 ? { texts: [none], tone: "plain" } : { texts: labels.lost(count, isExact), tone: "bad" },
	};
}

export function readLogs(props: CaptionProps, shard: ShardLogs, options: LogOptions): readonly Shelf[] {
	const indexes = selectIndexes(shard, slots);
	const drops = latestOnDisk(props, entriesDropped);
	const describe = ({ node, divergedCount, behindCount }: ServerRow): Shelf["note"] => {
		if (divergedCount > 0) return { texts: labels.diverged(divergedCount, shard.newest.name), tone: "bad" };
		const drop = drops.find((each) => each.node === node);
		// A healthy replica is often a few entries behind, as its gaps show. The two notes would then alternate.
		if (drop !== undefined && behindCount < slots) return { texts: labels.dropped(drop.value.count), tone: "warning" };
		return behindCount > 0 ? { texts: labels.behind(behindCount), tone: "plain" } : undefined;
	};
	const logs = shard.rows.map((row) => ({
		place: placeId("db-log", row.node),
		tokens: listEntries(row, indexes, options),
		note: describe(row),
	}));
	// A recording can lack the facts, and "none" would then be a guess.
	return props.facts.length === 0 && props.atUs > 0
		? []
		: [...logs, readLost(findLostRanges(props, shard), shard, options)];
}
