/** The entries that each program has applied, in one range of indexes for all nodes. Pure. */
import type { Plan } from "../../../shared/plan/plan.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import type { Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import { type AppliedEntry, type AppliedLogs, reportingNodes } from "./model.ts";
import { reportStrings as labels } from "./strings.ts";

const slots = 7;
const placeOf = (node: number): string => placeId("applied", node);

export function placeLogs(plan: Plan): readonly ShelfPlace[] {
	return reportingNodes(plan).map((node) => ({
		id: placeOf(node),
		owner: "node",
		nodes: [node],
		slots,
		sample: "99",
		hasNote: true,
		isCountInNote: true,
		noun: labels.noun,
	}));
}

function tokenOf(applied: AppliedEntry, { forgotten, conflicts }: AppliedLogs): Omit<Token, "slot"> {
	const { index: event, value: entry } = applied;
	const token = { text: entry.term === null ? "" : String(entry.term), description: labels.entry(entry), event };
	if (entry.index === conflicts[0]) return { ...token, state: "bad", legend: labels.conflictLegend };
	if (forgotten.has(applied)) return { ...token, state: "moved", legend: labels.forgottenLegend };
	return { ...token, state: "held", hue: Math.max(0, (entry.term ?? 0) - 1), legend: labels.appliedLegend };
}

const lastIndexOf = (entries: readonly AppliedEntry[]): number =>
	entries.reduce((last, { value }) => Math.max(last, value.index), 0);

/** @param own the entries of one node */
function noteOf(own: readonly AppliedEntry[], { forgotten, conflicts }: AppliedLogs): Shelf["note"] {
	const disputed = own.find(({ value }) => value.index === conflicts[0]);
	if (disputed !== undefined) return { texts: labels.disputed(disputed.value), tone: "bad" };
	if (own.length === 0) return undefined;
	const lastIndex = lastIndexOf(own.filter((entry) => !forgotten.has(entry)));
	return { texts: lastIndex === 0 ? labels.noneSinceCrash : labels.upTo(lastIndex), tone: "plain" };
}

/** The range ends with the first conflict, or else with the latest entry. */
export function readLogs(plan: Plan, logs: AppliedLogs): readonly Shelf[] {
	const lastShown = Math.max(slots, logs.conflicts[0] ?? lastIndexOf(logs.entries));
	const firstShown = lastShown - slots + 1;
	return reportingNodes(plan).map((node): Shelf => {
		const own = logs.entries.filter((entry) => entry.node === node);
		const tokens = own
			.filter(({ value }) => value.index >= firstShown && value.index <= lastShown)
			.map((entry) => ({ slot: entry.value.index - firstShown, ...tokenOf(entry, logs) }));
		return { place: placeOf(node), tokens: tokens.sort((a, b) => a.slot - b.slot), note: noteOf(own, logs) };
	});
}
