/** The next segments of each player's film, coloured by where they came from. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { selectMemoryFacts } from "../../../shared/view/members.ts";
import type { Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { playerStated, segmentPlayed } from "../fact-names.ts";
import type { LoadedSegment, PlayerState } from "./model.ts";
import { edgeShelfStrings as labels } from "./strings.ts";

const slots = 6;

export const filmPlace = (node: number): ShelfPlace => ({
	id: placeId("film", node),
	owner: "node",
	nodes: [node],
	slots,
	sample: "99",
	showsGaps: true,
	title: labels.title,
	hasNote: true,
	noun: labels.noun,
});

function describeLoaded(plan: Plan, player: number, loaded: LoadedSegment): Omit<Token, "slot" | "text"> {
	const region = plan.nodes.find(({ name }) => name === loaded.from)?.region ?? -1;
	const isNear = region === plan.nodes[player]?.region;
	return {
		state: isNear ? "held" : "new",
		legend: labels.from(plan.regions[region]),
		description: labels.loaded(loaded),
		event: loaded.eventIndex,
	};
}

export function readFilmShelf(props: CaptionProps, { node, play, segments }: PlayerState): Shelf {
	const place = placeId("film", node);
	// The model reports a paused player as stopped, although it keeps its buffer.
	const state = selectMemoryFacts(props, playerStated).find((entry) => entry.node === node);
	if (state === undefined || !["starting", "playing", "stalled"].includes(state.value.phase))
		return { place, tokens: [] };
	const isStalled = state.value.phase === "stalled";
	const shown = selectMemoryFacts(props, segmentPlayed).find(
		(entry) => entry.node === node && entry.value.play === play,
	);
	const first = shown === undefined ? 0 : shown.value.segment + Number(isStalled);
	// A segment is missing if the film waits for it, or if a later one has overtaken it.
	const last = Math.max(segments.at(-1)?.segment ?? -1, isStalled ? first : -1);
	const tokens = Array.from({ length: Math.min(slots, last + 1 - first) }, (_, slot): Token => {
		const loaded = segments.find(({ segment }) => segment === first + slot);
		const text = String(first + slot + 1);
		if (loaded !== undefined) return { slot, text, ...describeLoaded(props.plan, node, loaded) };
		return {
			slot,
			text,
			state: "missing",
			legend: labels.missing,
			description: labels.isMissing(text),
			event: state.index,
		};
	});
	if (isStalled) return { place, tokens, note: { texts: [labels.waitsFor(first + 1)], tone: "bad" } };
	return { place, tokens, note: shown && { texts: [labels.onScreen(first + 1)], tone: "plain" } };
}
