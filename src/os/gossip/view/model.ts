/** View model for gossip: when each member learned the rumour, and the spread that theory predicts. Pure. */

import {
	isInMemory,
	latestByNode,
	listMembers,
	type Member,
	selectFacts,
	type TypedEntry,
} from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { rumourKnown, rumourLearned, spreadExpected } from "../fact-names.ts";

export const gossipFacts = [spreadExpected, rumourLearned, rumourKnown];

/** Bounds the curve if a file claims an absurdly short round. */
const shownRoundsMax = 100_000;

type ModelInput = Pick<ViewProps, "plan" | "atUs" | "facts" | "statusOf" | "nameOf" | "cluster">;

export interface GossipMember extends Member {
	/** Round in which the member learned the rumour; null if it has not, or has lost it in a crash. */
	readonly round: number | null;
	/** Index of the source event, or -1. */
	readonly eventIndex: number;
}

export interface Rumour {
	readonly mode: string;
	readonly members: readonly GossipMember[];
	/** Current round. */
	readonly round: number;
	/** Cumulative number of informed members per round so far. */
	readonly informedCounts: readonly number[];
	/** The same numbers as predicted by theory. */
	readonly expectedCounts: readonly number[];
	/** Predicted rounds until push gossip has informed all members. */
	readonly pushRounds: number;
	/** Round in which the last member was informed; null until then. */
	readonly allInformedRound: number | null;
	/** Index of the event that published the prediction. */
	readonly eventIndex: number;
}

/** One of the rumours of endless gossip. */
export interface NamedRumour extends Rumour {
	readonly key: string;
	readonly origin: string;
	readonly startedUs: number;
}

/** The rumours of endless gossip that a running member knows, latest first. */
export function readRumours(props: ModelInput): readonly NamedRumour[] {
	const prediction = selectFacts(props, spreadExpected).at(-1);
	if (prediction === undefined || prediction.value.roundUs <= 0) return [];
	const roundAt = (us: number): number => Math.floor(us / prediction.value.roundUs);
	const byKey = Map.groupBy(selectFacts(props, rumourKnown), ({ key }) => key);
	const rumours = [...byKey].flatMap(([key, entries]): readonly NamedRumour[] => {
		const known = entries.find((entry) => isInMemory(props, entry));
		if (known === undefined) return [];
		const { origin, startedUs } = known.value;
		const round = Math.max(0, roundAt(props.atUs) - roundAt(startedUs));
		const learnings = entries.map((entry) => ({ ...entry, value: entry.value.round }));
		return [{ key, origin, startedUs, ...describeSpread(props, { prediction, round, learnings }) }];
	});
	return rumours.sort((a, b) => b.startedUs - a.startedUs);
}

/** The only rumour, or the latest of several. Null before one starts. */
export function readRumour(props: ModelInput): Rumour | null {
	if (props.plan.names.includes(rumourKnown)) return readRumours(props)[0] ?? null;
	const prediction = selectFacts(props, spreadExpected)[0];
	if (prediction === undefined || prediction.value.roundUs <= 0) return null;
	// Derived from elapsed time, because a member that booted late counts rounds from its own start.
	const roundAt = (atUs: number): number =>
		Math.max(0, Math.floor((atUs - prediction.atUs) / prediction.value.roundUs));
	const learnings = selectFacts(props, rumourLearned).map((entry) => ({ ...entry, value: roundAt(entry.atUs) }));
	return describeSpread(props, { prediction, round: roundAt(props.atUs), learnings });
}

interface SpreadFacts {
	readonly prediction: TypedEntry<typeof spreadExpected>;
	readonly round: number;
	/** The values are the rounds since the rumour started. */
	readonly learnings: readonly TypedEntry<typeof rumourLearned>[];
}

function describeSpread(props: ModelInput, { prediction, round, learnings }: SpreadFacts): Rumour {
	const { mode, knowing: expectedCounts, pushRounds } = prediction.value;
	const learned = latestByNode(learnings);
	const nodes = listMembers(props, "gossip");
	const members = nodes.map((member): GossipMember => {
		const entry = learned.get(member.node);
		if (entry === undefined || !isInMemory(props, entry)) return { ...member, round: null, eventIndex: -1 };
		return { ...member, round: entry.value, eventIndex: entry.index };
	});
	// The curve is history, so it still counts the members that have crashed.
	const rounds = nodes.flatMap(({ node }) => learned.get(node)?.value ?? []);
	const isAllInformed = nodes.length > 0 && members.every(({ round }) => round !== null);
	const lastInformedRound = rounds.reduce((max, round) => Math.max(max, round), 0);
	// Stop the curve once all members are informed.
	const lastShownRound = Math.min(round, Math.max(lastInformedRound, expectedCounts.length - 1), shownRoundsMax);
	return {
		mode,
		members,
		round,
		informedCounts: Array.from(
			{ length: lastShownRound + 1 },
			(_, upTo) => rounds.filter((learnedRound) => learnedRound <= upTo).length,
		),
		expectedCounts,
		pushRounds,
		allInformedRound: isAllInformed ? lastInformedRound : null,
		eventIndex: prediction.index,
	};
}
