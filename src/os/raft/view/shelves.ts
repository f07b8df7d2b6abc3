/** The end of each Raft server's log, in one range of indexes for all servers. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import { findLeader, type ServerRow, termAt } from "./model.ts";
import { raftShelfStrings as labels, raftStrings } from "./strings.ts";

const slots = 7;

export function placeLogs(plan: Plan): readonly ShelfPlace[] {
	return nodesWith(plan, "store").map((node) => ({
		id: placeId("raft-log", node),
		owner: "node",
		nodes: [node],
		slots,
		sample: "99",
		showsGaps: true,
		hasNote: true,
		noun: labels.noun,
	}));
}

function readEntry(row: ServerRow, logIndex: number): Omit<Token, "slot"> {
	const term = termAt(row, logIndex);
	const event = row.eventIndexes.log;
	if (term === undefined)
		return { text: "", state: "held", legend: labels.compacted, description: labels.inSnapshot(logIndex), event };
	const isCommitted = logIndex <= row.lastCommitted;
	return {
		text: String(term),
		state: isCommitted ? "held" : "pending",
		hue: Math.max(0, term - 1),
		legend: isCommitted ? labels.committed : labels.uncommitted,
		description: raftStrings.entry(logIndex, term, isCommitted),
		event,
	};
}

function describeProgress(row: ServerRow, rows: readonly ServerRow[]): Shelf["note"] {
	const { lastIndex, lastCommitted, quorum } = row;
	if (row.role === "leader" && lastCommitted < lastIndex) {
		const copies = rows.filter((other) => termAt(other, lastIndex) === termAt(row, lastIndex)).length;
		return copies < quorum ? { texts: labels.copies(copies, quorum), tone: "warning" } : undefined;
	}
	// The longest log can be that of a deposed leader, whose last entries nobody is meant to get.
	const committed = Math.max(...rows.map((other) => other.lastCommitted));
	if (lastIndex >= committed) return undefined;
	const target = Math.max(committed, findLeader(rows)?.lastIndex ?? 0);
	return { texts: labels.behind(target - lastIndex), tone: "plain" };
}

export function readLogs(rows: readonly ServerRow[]): readonly Shelf[] {
	const firstIndex = Math.max(slots, ...rows.map(({ lastIndex }) => lastIndex)) - slots + 1;
	return rows.map((row) => ({
		place: placeId("raft-log", row.node),
		tokens: [...Array(slots).keys()]
			.filter((slot) => firstIndex + slot <= row.lastIndex)
			.map((slot) => ({ slot, ...readEntry(row, firstIndex + slot), eventNote: labels.latestChange })),
		note: describeProgress(row, rows),
	}));
}
