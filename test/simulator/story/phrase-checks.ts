/** Checks the phrases that any sentence can contain, such as "web-1 is down", against the run. */
import { isLost } from "./oracles/history.ts";
import { type Claims, isAmong, namesOf, numberOf } from "./oracles/oracle.ts";
import type { RunTruth } from "./run-truth.ts";

/** A bubble must be true at the story's time, and a sentence about arrows at some time since its first arrow. */
export interface Moment {
	readonly fromUs: number;
	readonly toUs: number;
}

function listPattern({ names }: RunTruth): string {
	const name = String.raw`(?:the )?(?<![\w-])(?:${names.join("|")})(?![\w'-])`;
	return String.raw`(\d+ (?:nodes|servers|machines)|${name}(?:(?:, ${name})* and ${name})?)`;
}

/** @param speaker the node that "it" refers to, if the sentence names none before */
export function phraseClaims(text: string, speaker: string | null, moment: Moment, truth: RunTruth): Claims {
	const claims: { [statement: string]: boolean } = {};
	const list = listPattern(truth);
	const find = (pattern: string): string[][] => [...text.matchAll(new RegExp(pattern, "g"))];
	const [subject = speaker ?? ""] = namesOf(find(list)[0]?.[1] ?? speaker ?? "");
	const times = truth.changesIn(moment.fromUs, moment.toUs);
	const require = (phrase: string, nodes: string, holds: (node: string, atUs: number) => boolean, timesUs = times) => {
		const fitting = truth.names.filter((node) => timesUs.some((atUs) => holds(node, atUs)));
		claims[`“${phrase}” is true`] = isAmong(nodes, fitting);
	};

	for (const [phrase = "", nodes = "", verb, status] of find(
		`${list}(?:, which)? (is|are|was|were) (down|paused|up|running)\\b`,
	)) {
		const timesUs = verb === "is" || verb === "are" ? times : truth.changesIn(0, moment.toUs);
		require(phrase, nodes, (node, atUs) => truth.statusOf(node, atUs) === status?.replace("running", "up"), timesUs);
	}
	for (const [phrase = "", from = subject, nodes = ""] of find(`(?:${list}|\\bit) cannot reach ${list}`)) {
		// "It" is the subject of the sentence, or the node with the bubble.
		const isCutOff = (one: string, node: string, atUs: number): boolean => truth.isCutOff([one, node], atUs);
		require(phrase, nodes, (node, atUs) => namesOf(from).every((one) => isCutOff(one, node, atUs)));
	}
	for (const [phrase = "", nodes = ""] of find(`${list}, which it cannot reach`))
		require(phrase, nodes, (node, atUs) => truth.isCutOff([subject, node], atUs));
	for (const [phrase = "", nodes = ""] of find(`${list}(?:, which)? (?:is|are) on the other side of the partition`)) {
		const viewers = [subject, speaker ?? subject];
		require(phrase, nodes, (node, atUs) => viewers.some((viewer) => truth.isPartitioned([viewer, node], atUs)));
	}
	for (const [, from = "", times = "once", nodes = ""] of find(
		String.raw`^${list} sends (?!(?:${truth.names.join("|")}) )[^,:]*?(?: (twice|\d+) ?(?:times)?)? to ${list}`,
	)) {
		const sent = truth.messages.filter((one) => namesOf(from).includes(one.from) && one.atUs <= moment.toUs);
		const receivers = [...Map.groupBy(sent, ({ to }) => to)].filter(([, all]) => all.length >= numberOf(times));
		claims[`${from} has sent to ${nodes}`] = isAmong(nodes, new Map(receivers).keys());
	}
	for (const [phrase = "", from, to] of find(`(?:a message|the one) from ${list} to ${list} was lost`))
		claims[`“${phrase}” is true`] = truth.messages.some(
			(one) => one.from === from && one.to === to && isLost(one, moment.toUs),
		);
	return claims;
}
