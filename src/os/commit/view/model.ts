/** View model for atomic commit: each member's state in each transaction. Pure. */

import { listMembers, type Member, selectFacts, type TypedEntry } from "../../../shared/view/members.ts";
import { findSeparations } from "../../../shared/view/reachability.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import {
	transactionBegun,
	transactionDecided,
	transactionDone,
	transactionPrecommitted,
	transactionVoted,
} from "../fact-names.ts";

export const commitFacts = [
	transactionBegun,
	transactionVoted,
	transactionPrecommitted,
	transactionDecided,
	transactionDone,
];

type ModelInput = Pick<ViewProps, "plan" | "atUs" | "facts" | "statusOf" | "nameOf" | "cluster">;

export type CommitState = "none" | "asking" | "votedYes" | "votedNo" | "precommitted" | "commit" | "abort";

/** One member in one transaction. */
export interface CommitCell {
	readonly state: CommitState;
	/** Time since the member voted; null unless it is in doubt. */
	readonly inDoubtUs: number | null;
	/** In doubt while the coordinator is down, paused or cut off from this member. */
	readonly isBlocked: boolean;
	/** Index of the source event, or -1. */
	readonly eventIndex: number;
}

export interface Transaction {
	readonly number: number;
	/** In the order of `members`. */
	readonly cells: readonly CommitCell[];
	/** Atomicity violation: one member committed and another aborted. */
	readonly violatesAtomicity: boolean;
	/** Null until all members have acknowledged. */
	readonly messageCount: number | null;
	readonly expectedMessages: number;
	/** Index of the event that published `messageCount`, or -1. */
	readonly doneEventIndex: number;
}

export interface CommitModel {
	/** The coordinator first. */
	readonly members: readonly Member[];
	/** Those that are not up, or are cut off from the coordinator. A commit needs the vote of every member. */
	readonly absentMembers: readonly Member[];
	readonly protocol: string;
	/** Latest first. */
	readonly transactions: readonly Transaction[];
}

interface Row {
	readonly cells: CommitCell[];
	messageCount: number | null;
	expectedMessages: number;
	doneEventIndex: number;
	/** Time of the vote, by member index. */
	readonly votedAtUs: Map<number, number>;
}

interface Transition {
	readonly state: CommitState;
	readonly node: number;
	readonly transaction: number;
	readonly atUs: number;
	readonly eventIndex: number;
}

type TransitionEntry = TypedEntry<
	typeof transactionBegun | typeof transactionVoted | typeof transactionPrecommitted | typeof transactionDecided
>;

const emptyCell: CommitCell = { state: "none", inDoubtUs: null, isBlocked: false, eventIndex: -1 };
const decidedStates: ReadonlySet<CommitState> = new Set(["commit", "abort"]);
const inDoubtStates: ReadonlySet<CommitState> = new Set(["votedYes", "precommitted"]);

export function readCommit(props: ModelInput): CommitModel {
	const members = listMembers(props, "commit");
	const memberIndexByNode = new Map(members.map(({ node }, memberIndex) => [node, memberIndex]));
	const rows = new Map<number, Row>();
	const getOrCreateRow = (number: number): Row => {
		const row: Row = rows.get(number) ?? {
			cells: members.map(() => emptyCell),
			messageCount: null,
			expectedMessages: 0,
			doneEventIndex: -1,
			votedAtUs: new Map(),
		};
		rows.set(number, row);
		return row;
	};
	for (const { state, node, transaction, atUs, eventIndex } of readTransitions(props)) {
		const memberIndex = memberIndexByNode.get(node);
		if (memberIndex === undefined) continue;
		const { cells, votedAtUs } = getOrCreateRow(transaction);
		if (state === "votedYes" || state === "votedNo") votedAtUs.set(memberIndex, atUs);
		// A decision is final.
		if (!decidedStates.has(cells[memberIndex]?.state ?? "none"))
			cells[memberIndex] = { state, inDoubtUs: null, isBlocked: false, eventIndex };
	}
	for (const { node, value, index } of selectFacts(props, transactionDone)) {
		if (!memberIndexByNode.has(node)) continue;
		const row = getOrCreateRow(value.transaction);
		row.messageCount = value.messages;
		row.expectedMessages = value.expected;
		row.doneEventIndex = index;
	}
	const [coordinator] = members;
	const isSeparated = findSeparations(props);
	const lacksCoordinator = members.map(
		({ node }) => coordinator !== undefined && (coordinator.status !== "up" || isSeparated(coordinator.node, node)),
	);
	const transactions = [...rows].map(
		([number, { cells, votedAtUs, ...row }]): Transaction => ({
			...row,
			number,
			cells: cells.map((cell, memberIndex) =>
				markInDoubt(cell, {
					sinceUs: votedAtUs.get(memberIndex),
					atUs: props.atUs,
					isBlocked: lacksCoordinator[memberIndex] === true,
				}),
			),
			violatesAtomicity: cells.some(({ state }) => state === "commit") && cells.some(({ state }) => state === "abort"),
		}),
	);
	const begun = selectFacts(props, transactionBegun).at(-1);
	return {
		members,
		absentMembers: members.filter(
			({ node, status }) => status !== "up" || (coordinator?.status === "up" && isSeparated(coordinator.node, node)),
		),
		protocol: begun?.value.protocol ?? "",
		transactions: transactions.sort((a, b) => b.number - a.number),
	};
}

/** State transitions of all members, oldest first. */
function readTransitions(props: ModelInput): readonly Transition[] {
	const toTransition = (state: CommitState, { node, atUs, index: eventIndex, value }: TransitionEntry): Transition => ({
		state,
		node,
		atUs,
		eventIndex,
		transaction: value.transaction,
	});
	return [
		...selectFacts(props, transactionBegun).map((entry) => toTransition("asking", entry)),
		...selectFacts(props, transactionVoted).map((entry) =>
			toTransition(entry.value.yes ? "votedYes" : "votedNo", entry),
		),
		...selectFacts(props, transactionPrecommitted).map((entry) => toTransition("precommitted", entry)),
		...selectFacts(props, transactionDecided).map((entry) => toTransition(entry.value.outcome, entry)),
	].sort((a, b) => a.eventIndex - b.eventIndex);
}

function markInDoubt(
	cell: CommitCell,
	{
		sinceUs,
		atUs,
		isBlocked,
	}: { readonly sinceUs: number | undefined; readonly atUs: number; readonly isBlocked: boolean },
): CommitCell {
	if (!inDoubtStates.has(cell.state)) return cell;
	return { ...cell, inDoubtUs: Math.max(0, atUs - (sinceUs ?? atUs)), isBlocked };
}

/** Counts blocked members and outcomes. A transaction that violates atomicity has neither outcome. */
export function summariseCommit({ transactions }: CommitModel): {
	readonly blockedCount: number;
	/** The longest time since a blocked member voted. */
	readonly blockedUs: number;
	/** Numbers of the transactions that violate atomicity. */
	readonly nonAtomic: readonly number[];
	readonly committed: number;
	readonly aborted: number;
} {
	const cells = transactions.flatMap((transaction) => transaction.cells);
	const atomic = transactions.filter(({ violatesAtomicity }) => !violatesAtomicity);
	const countWithState = (state: CommitState): number =>
		atomic.filter((transaction) => transaction.cells.some((cell) => cell.state === state)).length;
	return {
		blockedCount: cells.filter(({ isBlocked }) => isBlocked).length,
		blockedUs: Math.max(0, ...cells.map(({ isBlocked, inDoubtUs }) => (isBlocked ? (inDoubtUs ?? 0) : 0))),
		nonAtomic: transactions.filter(({ violatesAtomicity }) => violatesAtomicity).map(({ number }) => number),
		committed: countWithState("commit"),
		aborted: countWithState("abort"),
	};
}
