/** View model for snapshots of a bank: balances, money in flight, and each snapshot's totals. Pure. */

import {
	latestByNode,
	listMembers,
	type Member,
	selectFacts,
	selectMemoryFacts,
} from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { accountChanged, partFinished, snapshotBegun } from "../fact-names.ts";

export const snapshotFacts: readonly string[] = [accountChanged, snapshotBegun, partFinished];

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf" | "cluster">;

export interface Account extends Member {
	/** Null until it is published, and after a crash. */
	readonly balance: number | null;
	/** Index of the source event, or -1. */
	readonly eventIndex: number;
}

export interface Bank {
	readonly accounts: readonly Account[];
	/** Sum of all balances. */
	readonly totalBalance: number;
	/** Money sent but not yet received. Null after a crash or a lost message: the facts do not say how much was lost. */
	readonly inFlight: number | null;
	/** Sum of the opening balances. */
	readonly openingTotal: number;
}

export function readBank(props: ModelInput): Bank {
	const accountFacts = latestByNode(selectFacts(props, accountChanged));
	const inMemory = latestByNode(selectMemoryFacts(props, accountChanged));
	const members = listMembers(props, "snapshot");
	const { nodes = [], links = [] } = props.cluster ?? {};
	const hasLosses = nodes.some(({ crashes }) => crashes > 0) || links.some(({ dropped }) => dropped > 0);
	const sum = (field: "sent" | "received" | "opening"): number =>
		[...accountFacts.values()].reduce((total, { value }) => total + value[field], 0);
	return {
		accounts: members.map(
			(member): Account => ({
				...member,
				balance: inMemory.get(member.node)?.value.balance ?? null,
				eventIndex: accountFacts.get(member.node)?.index ?? -1,
			}),
		),
		totalBalance: [...inMemory.values()].reduce((total, { value }) => total + value.balance, 0),
		inFlight: hasLosses ? null : sum("sent") - sum("received"),
		openingTotal: sum("opening"),
	};
}

export interface SnapshotRow {
	readonly snapshot: number;
	/** Number of members that have reported their part. */
	readonly reportCount: number;
	readonly memberCount: number;
	readonly balances: number;
	readonly inFlight: number;
	readonly expectedTotal: number;
	readonly markers: number;
	readonly markersExpected: number;
	/** Indexes of the snapshot's start and part events. */
	readonly eventIndexes: readonly number[];
}

/** Latest first. */
export function readSnapshots(props: ModelInput): readonly SnapshotRow[] {
	const rows = new Map<number, SnapshotRow>();
	const begun = new Map(selectFacts(props, snapshotBegun).map(({ value, index }) => [value.snapshot, [index]]));
	for (const { value, index } of selectFacts(props, partFinished)) {
		const { snapshot } = value;
		const previous = rows.get(snapshot);
		rows.set(snapshot, {
			snapshot,
			reportCount: (previous?.reportCount ?? 0) + 1,
			memberCount: value.members,
			balances: (previous?.balances ?? 0) + value.balance,
			inFlight: (previous?.inFlight ?? 0) + value.underway,
			expectedTotal: value.total,
			markers: (previous?.markers ?? 0) + value.markersSent,
			markersExpected: value.markersExpected,
			eventIndexes: [...(previous?.eventIndexes ?? begun.get(snapshot) ?? []), index],
		});
	}
	return [...rows.values()].sort((a, b) => b.snapshot - a.snapshot);
}

/** "open" until every member has reported its part. */
export function checkSnapshot({
	reportCount,
	memberCount,
	balances,
	inFlight,
	expectedTotal,
}: SnapshotRow): "open" | "right" | "wrong" {
	if (reportCount < memberCount) return "open";
	return balances + inFlight === expectedTotal ? "right" : "wrong";
}
