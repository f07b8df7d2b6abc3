/** The lock with its latest holders, and the permissions that each member has and lacks. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { formatShortDuration } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import { namesOf, placeOnEach, placeOnLab, sampleOf, shortNamesOf } from "../../../shared/view/node-shelves.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { instancesOf, nodesWith } from "../../../shared/view/plan-nodes.ts";
import { findSeparations } from "../../../shared/view/reachability.ts";
import type { Arrow, Detail, Shelf, Token } from "../../../shared/view/shelves.ts";
import { readString } from "../../../shared/view/values.ts";
import type { CaptionProps, Captions } from "../../../shared/view/view.ts";
import { sectionLeft } from "../fact-names.ts";
import { type Contender, hasAgreed, type Voter, waitingQueue } from "./model.ts";
import { mutexShelfStrings as labels } from "./strings.ts";

const permissionShelf = "permissions";
const lockShelf = "mutex-lock";
/** With more members than this, the permissions move together instead of keeping their slots. */
const slotsMax = 8;
const turnsMax = 3;

export function outline(plan: Plan): ServiceOutline {
	const nodes = nodesWith(plan, "mutual-exclusion");
	const hasToken = readString(instancesOf(plan, "mutual-exclusion")[0]?.config, "algorithm") === "token-ring";
	return {
		shelves: [
			...placeOnEach(permissionShelf, hasToken ? [] : nodes, {
				slots: Math.min(nodes.length, slotsMax),
				sample: sampleOf(shortNamesOf(plan, nodes)),
				noun: labels.noun,
			}),
			...placeOnLab(lockShelf, nodes, {
				slots: turnsMax,
				sample: sampleOf(namesOf(plan, nodes)),
				title: labels.turns,
				hasNote: true,
				noun: labels.turnNoun,
				countsMissing: true,
			}),
		],
	};
}

/** The present holders follow those who left last. */
function readLock(props: CaptionProps, contenders: readonly Contender[]): Shelf {
	const inside = contenders.filter(({ state }) => state === "inside");
	const exits = selectFacts(props, sectionLeft).slice(1 - turnsMax);
	const turns = [
		...exits.map(
			({ node, index }) => ({ text: props.plan.nodes[node]?.name ?? "", state: "moved", event: index }) as const,
		),
		...inside.map(
			({ name, eventIndex }) => ({ text: name, state: inside.length > 1 ? "bad" : "new", event: eventIndex }) as const,
		),
	];
	const waitingCount = waitingQueue(contenders).length;
	return {
		place: lockShelf,
		tokens: turns.slice(-Math.max(turnsMax, inside.length)).map((turn, slot) => ({
			...turn,
			slot,
			legend: labels.legend[turn.state],
			description: `${turn.text} ${labels.legend[turn.state]}`,
		})),
		note: { texts: [labels.lockNote(inside.length > 0, waitingCount)], tone: "plain" },
	};
}

function listDetails(
	{ state, sinceUs, entryCount, lastMessages, eventIndex }: Contender,
	atUs: number,
): readonly Detail[] {
	const wait = { label: labels.waited, text: formatShortDuration(Math.max(0, atUs - sinceUs)), event: eventIndex };
	return [
		...(state === "waiting" ? [wait] : []),
		{ label: labels.entries, text: formatThousands(entryCount) },
		...(entryCount > 0 ? [{ label: labels.lastMessages, text: formatThousands(lastMessages) }] : []),
	];
}

export function drawPermissions(
	props: CaptionProps,
	contenders: readonly Contender[],
): Pick<Captions, "shelves" | "arrows" | "detailsOf"> {
	const texts = shortNamesOf(
		props.plan,
		contenders.map(({ node }) => node),
	);
	const isSeparated = findSeparations(props);
	const shelves = [readLock(props, contenders)];
	const arrows: Arrow[] = [];
	for (const { node, name, voters, eventIndex } of contenders.filter(({ state }) => state !== "outside")) {
		const voterByName = new Map<string, Voter>(voters.map((voter) => [voter.name, voter]));
		const tokens: Token[] = [];
		for (const [position, other] of contenders.entries()) {
			const voter = voterByName.get(other.name);
			if (voter === undefined) continue;
			const isSilent = other.status !== "up" || isSeparated(node, other.node);
			const state = hasAgreed(voter) ? "held" : isSilent ? "missing" : "pending";
			tokens.push({
				slot: contenders.length <= slotsMax ? position : tokens.length,
				text: texts[position] ?? other.name,
				state,
				legend: labels.legend[state],
				description: labels.consents[voter.consent](other.name),
				event: voter.eventIndex < 0 ? eventIndex : voter.eventIndex,
			});
		}
		shelves.push({ place: placeId(permissionShelf, node), tokens });
		// One arrow shows that a member is stuck; a partition would otherwise fill the drawing with them.
		const silent = contenders[texts.indexOf(tokens.find(({ state }) => state === "missing")?.text ?? "")];
		if (silent !== undefined)
			arrows.push({
				from: { node },
				to: { node: silent.node },
				kind: "stuck",
				legend: labels.legend.stuck,
				description: labels.waitsFor(name, silent.name),
			});
	}
	return {
		shelves,
		arrows,
		detailsOf: (node) =>
			contenders.filter((each) => each.node === node).flatMap((each) => listDetails(each, props.atUs)),
	};
}
