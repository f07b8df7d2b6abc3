/** Compares what the status sentence says about faults with the kernel's nodes and with probes of its network. */
import { expect } from "vitest";
import { outlineLab } from "../../../src/drawing/lab-outline.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import type { LabMoment } from "./lab-truth.ts";

const asidePrefix = "Meanwhile, ";

/** The nodes that the name of a node or of a group stands for. */
function nodesNamed(subject: string, { plan }: LabMoment): readonly number[] {
	const node = plan.nodes.findIndex(({ name }) => name === subject);
	if (node >= 0) return [node];
	// At the start of a sentence, "the group of name servers" has a capital.
	const groupName = subject.replace(/^The /, "the ");
	return outlineLab(plan, captionsByName).groups.find(({ name }) => name === groupName)?.nodes ?? [];
}

/** Beside a lost quorum, only the faults of its members are named. */
const membersByNeed: readonly (readonly [need: RegExp, services: readonly string[]])[] = [
	[/needs .* servers?\.|no vote/, ["store"]],
	[/needs .* acceptors?\./, ["paxos-acceptor", "commit"]],
	[/needs .* votes?\./, ["pair", "pair-witness"]],
	[/needs .* replicas?\./, ["quorum-store"]],
	[/no working terminal/, ["shell"]],
	[/no machine with files/i, ["files-blocks"]],
];

/** It may be wrong, so it claims no fault. test/simulator/numbers compares it with the balancer's memory. */
const isBelief = (clause: string): boolean => /^the balancer believes /i.test(clause);

/** @param text the sentence without its headline
 * @param need the lost quorum; empty if there is none
 */
export function checkFaultClaims(text: string, moment: LabMoment, context: string, need: string): void {
	const { kernel, plan, canTalk } = moment;
	const all = [...plan.nodes.keys()];
	const sentences = text.split(/\.(?: |$)/).filter((one) => !isBelief(one));
	const aside = sentences.find((one) => one.startsWith(asidePrefix))?.slice(asidePrefix.length);
	// A failure of the user's command comes before the faults.
	const faults = aside ?? sentences.find((one) => !/I\/O error$|(?:unusually long|still waiting)$/.test(one)) ?? "";
	const [, members] = (aside === undefined && membersByNeed.find(([pattern]) => pattern.test(`${need}.`))) || [];
	const counts = (node: number): boolean =>
		members === undefined || plan.nodes[node]!.services.some(({ service }) => members.includes(service));
	for (const clause of faults.split(", and ")) {
		const [, subject, state] = /^(.+) (?:is|are) (down|paused|cut off)$/.exec(clause) ?? [];
		if (subject === undefined || isBelief(clause)) continue;
		const named = subject.split(/, | and /).flatMap((name) => nodesNamed(name, moment));
		// A rack is down even if its spares are only off.
		const switchedOn = named.filter((node) => kernel.nodes[node]?.status !== "off");
		const actual = all.filter((node) => kernel.nodes[node]?.status === state && counts(node));
		if (state === "cut off") {
			const reached = all.filter((node) => !named.includes(node) && canTalk(named[0]!, node));
			expect([named.length > 0, reached], context).toEqual([true, []]);
		} else if (/^\d/.test(subject)) expect(Number.parseInt(subject, 10), context).toBe(actual.length);
		else expect(new Set(switchedOn), context).toEqual(new Set(actual));
	}
}

/** For the built-in labs with their default settings. */
export function isMajorityStopped({ plan, kernel }: LabMoment): boolean {
	const pairVoters = plan.labId === "quorum-of-three" ? ["pair", "pair-witness"] : [];
	return [["store"], ["paxos-acceptor"], ["quorum-store"], pairVoters].some((voting) => {
		const voters = kernel.nodes.filter((_, node) =>
			plan.nodes[node]?.services.some(({ service }) => voting.includes(service)),
		);
		return voters.filter(({ status }) => status === "down" || status === "paused").length > voters.length / 2;
	});
}
