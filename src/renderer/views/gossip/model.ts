/** View model for gossip: when each member learned the rumour, and the spread that theory predicts. Pure. */
import { rumourLearned, spreadExpected } from "../../../os/gossip/fact-names.ts";
import { entriesOf, latestByNode, type Member, membersOf } from "../parts/members.ts";
import { numberIn, numbersIn, textIn } from "../parts/values.ts";
import type { ViewProps } from "../view.ts";

export const gossipFacts = [spreadExpected, rumourLearned];

type ModelInput = Pick<ViewProps, "plan" | "atUs" | "facts" | "statusOf" | "nameOf">;

export interface Listener extends Member {
	/** Round in which the member learned the rumour; null if it has not. */
	readonly round: number | null;
	/** Index of the source event, or -1. */
	readonly index: number;
}

export interface Rumour {
	readonly mode: string;
	readonly listeners: readonly Listener[];
	/** Current round. */
	readonly round: number;
	/** Cumulative number of informed members per round so far. */
	readonly informed: readonly number[];
	/** The same numbers as predicted by theory. */
	readonly expected: readonly number[];
	/** Predicted rounds until push gossip has informed all members. */
	readonly pushRounds: number;
	/** Round in which the last member was informed; null until then. */
	readonly allInformedRound: number | null;
	/** Index of the event that published the prediction. */
	readonly index: number;
}

/** Null before the rumour starts. */
export function rumourOf(props: ModelInput): Rumour | null {
	const prediction = entriesOf(props, spreadExpected)[0];
	const roundUs = numberIn(prediction?.value, "roundUs");
	if (prediction === undefined || roundUs <= 0) return null;
	// Derived from elapsed time, because a member that booted late counts rounds from its own start.
	const roundAt = (atUs: number): number => Math.max(0, Math.floor((atUs - prediction.atUs) / roundUs));
	const learned = latestByNode(entriesOf(props, rumourLearned));
	const nodes = membersOf(props, "gossip");
	const listeners = nodes.map((member): Listener => {
		const entry = learned.get(member.node);
		return { ...member, round: entry === undefined ? null : roundAt(entry.atUs), index: entry?.index ?? -1 };
	});
	const rounds = listeners.flatMap(({ round }) => round ?? []);
	const isAllInformed = rounds.length === nodes.length && nodes.length > 0;
	const lastInformedRound = rounds.reduce((max, round) => Math.max(max, round), 0);
	const expected = numbersIn(prediction.value, "knowing");
	// Stop the curve once all members are informed.
	const round = roundAt(props.atUs);
	const lastShownRound = Math.min(round, Math.max(lastInformedRound, expected.length - 1));
	return {
		mode: textIn(prediction.value, "mode"),
		listeners,
		round,
		informed: Array.from({ length: lastShownRound + 1 }, (_, upTo) => rounds.filter((learnedRound) => learnedRound <= upTo).length),
		expected,
		pushRounds: numberIn(prediction.value, "pushRounds"),
		allInformedRound: isAllInformed ? lastInformedRound : null,
		index: prediction.index,
	};
}
