/** The note that each writer keeps, and a table of the latest writes with their real times and timestamps. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { atLeast } from "../../../shared/view/captions.ts";
import { latestByNode, selectMemoryFacts } from "../../../shared/view/members.ts";
import { instancesOf, nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import { readString } from "../../../shared/view/values.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { noteKept, noteWritten } from "../fact-names.ts";
import type { NoteWrite } from "./model.ts";
import { noteShelfStrings as labels } from "./strings.ts";

const writesPlace = "clocks.writes";
const notePlace = (node: number): string => `clocks.note:${node}`;
const columnCount = 4;

export function placeShelves(plan: Plan): readonly ShelfPlace[] {
	const notes = nodesWith(plan, "logical-clocks").map(
		(node): ShelfPlace => ({ ...labels.notes, id: notePlace(node), owner: "node", nodes: [node], slots: 1 }),
	);
	if (notes.length === 0) return [];
	const slots = columnCount * labels.writes.rowNames.length;
	return [...notes, { ...labels.writes, id: writesPlace, owner: "lab", nodes: [], slots, hasNote: true }];
}

/** By node. A node publishes nothing about the first note that it receives, so it is missing until it knows two. */
export function findKeptNotes(props: CaptionProps, writes: readonly NoteWrite[]): ReadonlyMap<number, NoteWrite> {
	const choices = latestByNode(selectMemoryFacts(props, noteKept));
	const ownWrites = latestByNode(selectMemoryFacts(props, noteWritten));
	const kept = nodesWith(props.plan, "logical-clocks").flatMap((node) => {
		const id = String(choices.get(node)?.value.winner ?? ownWrites.get(node)?.value.id);
		const write = writes.findLast((each) => each.id === id);
		return write === undefined ? [] : [[node, write] as const];
	});
	return new Map(kept);
}

export function readShelves(props: CaptionProps, writes: readonly NoteWrite[]): readonly Shelf[] {
	const notes = [...findKeptNotes(props, writes)].map(([node, write]): Shelf => {
		const words = labels.kept(write, stampOf(props.plan, write));
		return { place: notePlace(node), tokens: [{ slot: 0, state: "new", ...words, event: write.eventIndex }] };
	});
	return [...notes, shelveWrites(props, writes)];
}

/** The reading of the clock by which its writer orders writes. */
function stampOf(plan: Plan, write: NoteWrite): string {
	const writer = instancesOf(plan, "logical-clocks").find(({ node }) => plan.nodes[node]?.name === write.writer);
	const kind = readString(writer?.config, "stamp");
	if (kind === "lamport") return String(write.lamport);
	return kind === "wall" ? labels.time(write.wallUs) : labels.hybridTime(write);
}

function shelveWrites(props: CaptionProps, writes: readonly NoteWrite[]): Shelf {
	const tokens = writes.slice(-columnCount).flatMap((write, column) => {
		const isLost = write.lostTo.length > 0;
		return labels.column(write, stampOf(props.plan, write)).map(
			(words, row): Token => ({
				...words,
				slot: row * columnCount + column,
				state: isLost ? "missing" : "held",
				legend: isLost ? labels.lostLegend : labels.writeLegend,
				event: write.eventIndex,
			}),
		);
	});
	const lostCount = writes.filter(({ lostTo }) => lostTo.length > 0).length;
	const texts = labels.lostCount(lostCount).map((text) => atLeast(props, text));
	return { place: writesPlace, tokens, note: lostCount === 0 ? undefined : { texts, tone: "bad" } };
}
