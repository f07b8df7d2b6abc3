/** Each acceptor's promise and accepted proposal, and the chosen values. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { placeOnEach, placeOnLab, sampleOf } from "../../../shared/view/node-shelves.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { instancesOf, nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Shelf, Token } from "../../../shared/view/shelves.ts";
import { readString } from "../../../shared/view/values.ts";
import { acceptorService, majorityOf, proposerService } from "../fact-names.ts";
import type { AcceptorRow, PaxosModel } from "./model.ts";
import { paxosShelfStrings as labels } from "./strings.ts";

const acceptorShelf = "acceptor";
const chosenShelf = "paxos-chosen";

const listOwnValues = (plan: Plan): readonly string[] =>
	instancesOf(plan, proposerService).map(
		({ node, config }) => readString(config, "value") || (plan.nodes[node]?.name ?? ""),
	);

export function outline(plan: Plan): ServiceOutline {
	const acceptors = nodesWith(plan, acceptorService);
	const sample = sampleOf(listOwnValues(plan));
	return {
		shelves: [
			...placeOnEach(acceptorShelf, acceptors, {
				slots: labels.rows.length,
				rowNames: labels.rows,
				sample: labels.proposal(99, sample),
				showsGaps: true,
				noun: labels.noun,
			}),
			...placeOnLab(chosenShelf, acceptors, {
				slots: 2,
				sample,
				title: labels.chosenTitle(majorityOf(acceptors.length), acceptors.length),
				hasNote: true,
				noun: labels.valueNoun,
			}),
		],
	};
}

function readAcceptor(
	{ node, promised, ballot, value, eventIndex: event }: AcceptorRow,
	ownValues: readonly string[],
): Shelf {
	const tokens: Token[] = [];
	if (promised > 0)
		tokens.push({
			slot: 0,
			text: labels.ballot(promised),
			state: "held",
			hue: 0,
			legend: labels.legend.promise,
			description: labels.promised(promised),
			event,
		});
	if (value !== null) {
		const hue = 1 + Math.max(0, ownValues.indexOf(value));
		tokens.push({
			slot: 1,
			text: labels.proposal(ballot, value),
			state: "held",
			hue,
			legend: labels.legend.accepted,
			description: labels.accepted(ballot, value),
			event,
		});
	}
	return { place: placeId(acceptorShelf, node), tokens };
}

function readChosen({ chosen, choiceEvents }: PaxosModel): Shelf {
	const state = chosen.length > 1 ? "bad" : "new";
	const tokens = chosen.map(
		(text, slot): Token => ({
			slot,
			text,
			state,
			legend: labels.legend[state],
			description: labels.chosen(text),
			event: choiceEvents.get(text),
		}),
	);
	if (chosen.length === 1) return { place: chosenShelf, tokens };
	return {
		place: chosenShelf,
		tokens,
		note:
			chosen.length === 0 ? { texts: [labels.noneChosen], tone: "plain" } : { texts: [labels.onlyOne], tone: "bad" },
	};
}

export function readShelves(plan: Plan, model: PaxosModel): readonly Shelf[] {
	const ownValues = listOwnValues(plan);
	return [...model.acceptors.map((acceptor) => readAcceptor(acceptor, ownValues)), readChosen(model)];
}
