/** The invariant: no data is lost at the end of the run. It uses the coordinator's facts about lost stripes. Pure. */
import type { ClusterView, Fact, Invariant, InvariantFold } from "../../core/node-api.ts";
import { type FactValue, isFact } from "../../shared/fact.ts";
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { stripesFound, stripesLost, stripesPlaced } from "./fact-names.ts";
import { HiddenNodes } from "./hidden-nodes.ts";
import { UnreportedWipes } from "./unreported-wipes.ts";

export const noDataLost = "drives.noDataLost";

function lossFold(cluster: ClusterView): InvariantFold {
	let coordinator: string | null = null;
	let lost = 0;
	let first: FactValue<typeof stripesLost> | null = null;
	const wipes = new UnreportedWipes(cluster);
	/** Set by `end`, if the coordinator's count of no lost stripes cannot be trusted. */
	let unreportedNode: string | undefined;
	const hidden = new HiddenNodes(cluster);
	/** Set by `end`, if the coordinator's count of lost stripes cannot be trusted. */
	let hiddenNode: string | undefined;
	return {
		onFaults(faults, atUs) {
			wipes.onFaults(faults);
			hidden.onFaults(faults, atUs);
		},
		onNodeEvent(event) {
			if (coordinator !== null) wipes.onNodeEvent(event);
			return null;
		},
		undecided() {
			if (coordinator === null) return "no data was placed";
			if (cluster.bootOf(coordinator) === null) return `${coordinator} is down and cannot report losses`;
			if (hiddenNode !== undefined)
				return `${coordinator} has not heard from ${hiddenNode}, which may still have the data`;
			return unreportedNode === undefined ? null : `${unreportedNode} was wiped, and may not have reported it yet`;
		},
		onFact(fact: Fact): null {
			coordinator = fact.node;
			if (isFact(fact, stripesLost)) first ??= fact.value;
			if (isFact(fact, stripesLost) || isFact(fact, stripesFound)) lost = fact.value.total;
			if (lost === 0) first = null;
			hidden.onLostCount(lost, fact.atUs);
			return null;
		},
		affectedCount: () => lost,
		end(untilUs) {
			unreportedNode = lost === 0 ? wipes.findAt(untilUs) : undefined;
			hiddenNode = wipes.isEverythingWiped ? undefined : hidden.findAt(untilUs);
			if (lost === 0 && wipes.isEverythingWiped) return "the data is lost, because the drives of all nodes were wiped";
			if (lost === 0 || first === null || hiddenNode !== undefined) return null;
			const examples = first.stripes.slice(0, 3).join(", ");
			const begun =
				first.count === 1 ? `the first one was ${examples}` : `the first ${first.count} include ${examples}`;
			return `${pluraliseUngrouped(lost, "stripe is", "stripes are")} lost at the end; ${begun}: ${first.why}`;
		},
	};
}

export const driveInvariants: readonly Invariant[] = [
	{
		name: noDataLost,
		shows: "At the end of the run, every stripe has enough units on working drives to be read.",
		version: 3,
		facts: [stripesPlaced, stripesLost, stripesFound],
		isAboutEnd: true,
		start: lossFold,
	},
];
