/** The segments of a lane whose nodes differ, and are therefore counted: "3 of 50 down". Pure. */
import { groupBy } from "../../shared/group-by.ts";
import { countUntil } from "../../shared/health/count-until.ts";
import type { Look } from "./marks.ts";
import type { Segment } from "./segments.ts";
import { stateTimelineStrings as strings } from "./strings.ts";

/** How many members have each key, from each time at which that changes. */
export function countOverTime<Key>(
	members: readonly (readonly Segment[])[],
	keyOf: (segment: Segment) => Key,
): readonly { readonly fromUs: number; readonly toUs: number; readonly counts: ReadonlyMap<Key, number> }[] {
	const changes = members.flatMap((segments) => segments.map((segment, i) => ({ segment, before: segments[i - 1] })));
	const moments = groupBy(
		changes.filter(({ segment, before }) => before === undefined || keyOf(before) !== keyOf(segment)),
		({ segment }) => segment.fromUs,
	).sort((a, b) => a[0].segment.fromUs - b[0].segment.fromUs);
	const counts = new Map<Key, number>();
	const add = (segment: Segment, amount: number): unknown =>
		counts.set(keyOf(segment), (counts.get(keyOf(segment)) ?? 0) + amount);
	return moments.map((moment, i) => {
		for (const { segment, before } of moment) {
			add(segment, 1);
			if (before !== undefined) add(before, -1);
		}
		const { fromUs } = moment[0].segment;
		const toUs = moments[i + 1]?.[0].segment.fromUs ?? members[0]?.at(-1)?.toUs ?? fromUs;
		return { fromUs, toUs, counts: new Map(counts) };
	});
}

/** The segments of a lane that counts. */
export function countStates(members: readonly (readonly Segment[])[]): readonly Segment[] {
	const keyOf = ({ look }: Segment): Look => (look === "leadingTroubled" ? "troubled" : look);
	return countOverTime(members, keyOf).map(({ counts, ...span }) => {
		const clauses = (["down", "paused", "troubled"] as const).flatMap((look) => {
			const count = counts.get(look) ?? 0;
			return count === 0 ? [] : [strings.someOf(count, members.length, strings.looks[look])];
		});
		const offCount = counts.get("off") ?? 0;
		if (clauses.length === 0 && offCount > 0)
			return { ...span, look: "plain", text: strings.someOf(offCount, members.length, strings.looks.off) };
		return { ...span, look: clauses.length === 0 ? "plain" : "troubled", text: clauses.join(", ") };
	});
}

/** Counts the filled members: "16 of 31 informed". Null for a single node, and if none is ever filled. */
export function countFilled(members: readonly (readonly Segment[])[]): readonly Segment[] | null {
	const [first = []] = members;
	const words = members.flat().find(({ isFilled, look }) => isFilled && look === "plain")?.summary;
	if (words === undefined || members.length === 1) return null;
	const periods = countOverTime(members, ({ isFilled }) => isFilled === true);
	const startOf = ({ fromUs }: { readonly fromUs: number }): number => fromUs;
	return first.flatMap((segment) => {
		if (segment.look !== "plain") return [segment];
		const overlapping = periods.slice(
			countUntil(periods, segment.fromUs, startOf) - 1,
			countUntil(periods, segment.toUs - 1, startOf),
		);
		return overlapping.map(({ fromUs, toUs, counts }): Segment => {
			const text = strings.someOf(counts.get(true) ?? 0, members.length, words);
			return { look: "plain", text, fromUs: Math.max(fromUs, segment.fromUs), toUs: Math.min(toUs, segment.toUs) };
		});
	});
}
