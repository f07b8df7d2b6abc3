/** Random faults from those that the editor offers for a scenario. */

import type { Choices } from "../../../src/engine/faults/choices.ts";
import { type FaultOffer, faultOffers, flattenOffers } from "../../../src/lab-editor/scenario/fault-offers.ts";
import { descriptors } from "../../../src/shared/command/command.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { planIndexOf } from "../../../src/shared/plan/plan-index.ts";

const faultsMax = 4;
/** These are drawn more often than the others. */
const commonKinds = ["crash", "crash", "crash", "pause", "cut", "partition", "slow"];
/** They cannot be followed by `for`. */
const lastingKinds = ["wipe", "failDrive", "clockStep", "ask"];

/** One node, or some that have the same role. */
function randomNodes({ nodes }: Plan, choices: Choices): string {
	const first = choices.pick(nodes);
	const isAlone = !choices.oneIn(3);
	return nodes
		.filter((node) => node === first || (!isAlone && node.role === first.role && !choices.oneIn(3)))
		.map(({ name }) => name)
		.join(" ");
}

/** @returns undefined if the lab has no such target */
function randomTarget({ kind, values }: FaultOffer, plan: Plan, choices: Choices): string | undefined {
	switch (descriptors[kind].target) {
		case "nodes":
			return randomNodes(plan, choices);
		case "node": {
			const servers = plan.nodes.filter(({ services }) => services.some(({ service }) => service === "web-server"));
			return servers.length > 0 && values.includes("drain") ? choices.pick(servers).name : undefined;
		}
		case "link": {
			const { a, b } = choices.pick(plan.links);
			const ends = choices.shuffle([a, b]).map((vertex) => planIndexOf(plan).vertexNames[vertex]);
			return ends.join(choices.oneIn(4) ? " -> " : " ");
		}
		case "groups":
			if (plan.nodes.length < 2) return undefined;
			return choices
				.split(plan.nodes)
				.map((side) => `{${side.map(({ name }) => name).join(" ")}}`)
				.join(" ");
		default:
			return undefined;
	}
}

/** One to four lines such as `2300ms crash web-1 for 1500ms`, which begin in the first two thirds of the run. */
export function randomScenario(plan: Plan, choices: Choices): readonly string[] {
	const offered = faultOffers(plan).filter(({ isRepair, items }) => !isRepair && items.length > 0);
	const common = commonKinds.flatMap((kind) => offered.filter((offers) => offers.kind === kind));
	const untilMs = plan.untilUs / 1_000;
	const count = 1 + choices.below(faultsMax);
	const lines: string[] = [];
	while (lines.length < count) {
		const offer = choices.pick(flattenOffers(choices.pick(choices.oneIn(2) ? common : offered).items));
		const target = randomTarget(offer, plan, choices);
		if (target === undefined) continue;
		const { verb, keyword = "" } = descriptors[offer.kind].grammar;
		const atMs = Math.floor(untilMs / 20) + choices.below(Math.floor(untilMs * 0.6));
		const isRepaired = !lastingKinds.includes(offer.kind) && !choices.oneIn(3);
		const period = isRepaired ? `for ${choices.pick([100, 600, 1_500, 3_000])}ms` : "";
		lines.push([`${atMs}ms`, verb, keyword, target, offer.values, period].filter((word) => word !== "").join(" "));
	}
	return lines;
}
