/** The faults as the side column lists them and the status sentence counts them: a whole group is one. Pure. */

import { capitalise } from "../../../../shared/check/check-sentence.ts";
import { joinWithAnd } from "../../../../shared/command/wording.ts";
import type { ActiveFault, FaultState } from "../../../../shared/health/active-faults.ts";
import { cutOffSides, describeCutOff } from "../../../../shared/health/fault-summary.ts";
import type { FaultPeriod } from "../../../../shared/health/health.ts";
import { nodeNounOf } from "../../../../shared/plan/node-noun.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { formatAccountTime } from "../../../../shared/time-text.ts";
import type { NodeGroup } from "../../../../shared/view/outline.ts";
import { strings } from "../../../strings.ts";
import { reconnection, repairLines, repairsOf } from "../actions/repairs.ts";
import { groupsOf } from "../actions/targets.ts";
import { withoutClosingPause } from "./closing-pause.ts";
import { activeFaultsOf, groupFaults, singleFaults } from "./fault-groups.ts";

const labels = strings.overview.faults;
/** With more like faults outside the groups, the single row that counts them all is shorter. */
const strayFaultsMax = 3;
const pastFaultsMax = 3;

/** The title of a folded group can be a plural. */
const describeGroup = ({ title, isFolded }: NodeGroup, predicate: string, plan: Plan): string =>
	isFolded ? labels.ofFoldedGroup(title, `${nodeNounOf(plan).one} ${predicate}`) : `${title} ${predicate}`;

function mergeAlike(alike: readonly ActiveFault[], plan: Plan, nodes: FaultState["nodes"]): readonly ActiveFault[] {
	const strays = new Set(singleFaults(alike));
	const byNode = new Map([...strays].map((fault) => [fault.node, fault]));
	const merged: ActiveFault[] = [];
	// Largest first, because a region can contain other groups.
	for (const group of groupsOf(plan).toSorted((a, b) => b.nodes.length - a.nodes.length)) {
		const members = group.nodes.flatMap((node) => byNode.get(node) ?? []).filter((fault) => strays.has(fault));
		const [first] = members;
		const switchedOn = group.nodes.filter((node) => nodes[node]?.status !== "off");
		if (first?.repair == null || members.length === 1 || members.length < switchedOn.length) continue;
		const [line, ...otherLines] = repairLines(repairsOf(members), plan);
		if (line === undefined || otherLines.length > 0) continue;
		if (members.some(({ predicate }) => predicate !== first.predicate)) continue;
		for (const member of members) strays.delete(member);
		merged.push({
			...first,
			key: `${group.id} ${first.predicate}`,
			node: null,
			slots: members.flatMap(({ slots }) => slots),
			text: describeGroup(group, first.predicate, plan),
			repair: { ...first.repair, line },
		});
	}
	return merged.length === 0 || strays.size > strayFaultsMax ? alike : [...merged, ...strays];
}

/** A group is whole without the spares that are off. */
export function mergeWholeGroups(
	faults: readonly ActiveFault[],
	plan: Plan,
	nodes: FaultState["nodes"],
): readonly ActiveFault[] {
	const likenessOf = ({ kind, predicate }: ActiveFault): string => `${kind} ${predicate}`;
	return [...Map.groupBy(faults, likenessOf).values()].flatMap((alike) => mergeAlike(alike, plan, nodes));
}

/** One row for each side that is cut off, if all of them can be named and reconnected. */
function splitPartition(partition: ActiveFault, view: FaultState, plan: Plan): readonly ActiveFault[] {
	const lab = { plan, groups: groupsOf(plan) };
	const sides = cutOffSides(view.partition ?? [], lab);
	const rows = sides.flatMap((side) => {
		const clause = describeCutOff(side, lab);
		const [repair] = reconnection(side, { plan, view });
		if (clause === null || repair === undefined) return [];
		const startsWithNode = side.some((node) => plan.nodes[node]?.name === clause.split(/[ ,]/, 1)[0]);
		return { ...partition, key: clause, text: startsWithNode ? clause : capitalise(clause), repair };
	});
	return rows.length > 0 && rows.length === sides.length ? rows : [partition];
}

/** For a run without an active fault. It tells all faults or none, since a single one would read as the only one. */
export function describePastFaults(periods: readonly FaultPeriod[], atUs: number): string | null {
	const past = periods.filter((period) => period.atUs <= atUs);
	const [first, last] = [past[0], past.at(-1)];
	if (first === undefined || last?.endUs == null) return null;
	const { faultsOver, severalFaults } = strings.runStatus;
	const faults = past.length > pastFaultsMax ? severalFaults : joinWithAnd(past.map(({ text }) => text));
	const [from, to] = [formatAccountTime(first.atUs), formatAccountTime(last.atUs)];
	return from === to ? strings.overview.summary.faultOver(from, faults) : faultsOver(from, to, faults);
}

/** In a lab with hidden faults, only the user's own are listed. */
export function listFaultRows(
	view: FaultState & { readonly virtualUs: number },
	periods: readonly FaultPeriod[],
	plan: Plan,
): readonly ActiveFault[] {
	const all = activeFaultsOf(withoutClosingPause(view, periods, plan), plan);
	const known =
		plan.hiddenFaults === undefined
			? all
			: groupFaults(all, periods, view.virtualUs).flatMap(({ period, active }) =>
					period?.owner === "user" ? active : [],
				);
	return mergeWholeGroups(known, plan, view.nodes).flatMap((fault) =>
		fault.kind === "partition" ? splitPartition(fault, view, plan) : fault,
	);
}
