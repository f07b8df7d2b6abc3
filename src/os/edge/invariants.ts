/**
 * What players promise: a film is played without gaps, in order and with the correct bytes, whichever
 * servers sent it. The correct bytes are computed in film.ts. Pure.
 */
import type { Fact, Invariant, InvariantFold } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { formatDurationUs } from "../../shared/units.ts";
import { contentFor, contentSum } from "../common/content.ts";
import { segmentPlayed } from "./fact-names.ts";

function trueFilm(): InvariantFold {
	/** The segment that must follow, by node and play. */
	const expected = new RecentMap<string, number>();
	return {
		onFact(fact: Fact): string | null {
			if (!isFact(fact, segmentPlayed)) return null;
			const { node, atUs } = fact;
			const { film, play, segment, bytes, checksum } = fact.value;
			const place = `${node} ${play}`;
			const due = expected.get(place) ?? 0;
			expected.set(place, segment + 1);
			if (segment !== due)
				return `${node} played segment ${segment} of ${film} at ${formatDurationUs(atUs)}, expected segment ${due}`;
			if (checksum === contentSum(contentFor(film, segment, bytes))) return null;
			return `segment ${segment} of ${film}, which ${node} played at ${formatDurationUs(atUs)}, differs from the origin's`;
		},
	};
}

export const playerInvariants: readonly Invariant[] = [
	{
		name: "player.trueFilm",
		shows: "The segments of a film are played in order and without gaps, and each one equals the origin's.",
		facts: [segmentPlayed],
		start: trueFilm,
	},
];
