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

function tokenOf({ index: event, value: entry }: AppliedEntry, isConflict: boolean): Omit<Token, "slot"> {
	return {
		text: entry.term === null ? "" : String(entry.term),
		state: isConflict ? "bad" : "held",
		hue: Math.max(0, (entry.term ?? 0) - 1),
		legend: isConflict ? labels.conflictLegend : labels.appliedLegend,
		description: labels.entry(entry),
		event,
	};
}

/** The range ends with the first conflict, or else with the latest entry. */
export function readLogs(plan: Plan, { entries, conflicts }: AppliedLogs): readonly Shelf[] {
	const lastIndexOf = (reports: readonly AppliedEntry[]): number =>
		reports.reduce((last, { value }) => Math.max(last, value.index), 0);
	const [conflict] = conflicts;
	const lastShown = Math.max(slots, conflict ?? lastIndexOf(entries));
	const firstShown = lastShown - slots + 1;
	return reportingNodes(plan).map((node): Shelf => {
		const own = entries.filter((entry) => entry.node === node);
		const tokens = own
			.filter(({ value }) => value.index >= firstShown && value.index <= lastShown)
			.map((entry) => ({ slot: entry.value.index - firstShown, ...tokenOf(entry, entry.value.index === conflict) }));
		const disputed = own.find(({ value }) => value.index === conflict);
		const progress = own.length === 0 ? undefined : ({ texts: labels.upTo(lastIndexOf(own)), tone: "plain" } as const);
		const note = disputed === undefined ? progress : ({ texts: labels.disputed(disputed.value), tone: "bad" } as const);
		return { place: placeOf(node), tokens: tokens.sort((a, b) => a.slot - b.slot), note };
	});
}
