/** On each member, a token for its opinion of every other member. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { placeOnEach, sampleOf, shortNamesOf } from "../../../shared/view/node-shelves.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Shelf, Token } from "../../../shared/view/shelves.ts";
import type { Member, PeerState } from "./model.ts";
import { membershipShelfStrings as labels } from "./strings.ts";

const shelf = "peers";
const slotsMax = 8;

export function outline(plan: Plan): ServiceOutline {
	const nodes = nodesWith(plan, "membership");
	return {
		shelves: placeOnEach(shelf, nodes, {
			slots: Math.min(nodes.length, slotsMax),
			sample: sampleOf(shortNamesOf(plan, nodes)),
			noun: labels.noun,
			countsMissing: true,
		}),
	};
}

function lookOf({ state }: PeerState, isKnownAlive: boolean): Pick<Token, "state" | "hue" | "legend"> {
	if (state === "alive") return { state: "held", legend: labels.legend.alive };
	if (state === "suspected") return { state: "pending", hue: 1, legend: labels.legend.suspected };
	return isKnownAlive
		? { state: "bad", legend: labels.legend.falselyDead }
		: { state: "missing", legend: labels.legend.dead };
}

export function readShelves(plan: Plan, members: readonly Member[], marksMistakes: boolean): readonly Shelf[] {
	const texts = shortNamesOf(
		plan,
		members.map(({ node }) => node),
	);
	return members.map(({ node, peerStates }) => ({
		place: placeId(shelf, node),
		tokens: members.flatMap((subject, slot): readonly Token[] => {
			const opinion = peerStates.get(subject.node);
			if (opinion === undefined || subject.node === node) return [];
			return [
				{
					slot,
					text: texts[slot] ?? subject.name,
					...lookOf(opinion, marksMistakes && subject.isAlive),
					description: labels.describe(subject.name, opinion),
					event: opinion.eventIndex,
				},
			];
		}),
	}));
}
