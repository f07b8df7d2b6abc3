/** View model for snapshots of a bank: balances, money in flight, and each snapshot's totals. Pure. */
import { accountChanged, partFinished, snapshotBegun } from "../../../os/snapshot/fact-names.ts";
import { entriesOf, latestByNode, type Member, membersOf } from "../parts/members.ts";
import { numberIn } from "../parts/values.ts";
import type { ViewProps } from "../view.ts";

export const snapshotFacts: readonly string[] = [accountChanged, snapshotBegun, partFinished];

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf">;

export interface Account extends Member {
	readonly balance: number;
	/** Index of the source event, or -1. */
	readonly index: number;
}

export interface Bank {
	readonly accounts: readonly Account[];
	/** Sum of all balances. */
	readonly held: number;
	/** Money in flight: sent but not yet received. */
	readonly inFlight: number;
	/** Sum of the opening balances. */
	readonly opening: number;
}

export function bankOf(props: ModelInput): Bank {
	const accountFacts = latestByNode(entriesOf(props, accountChanged));
	const members = membersOf(props, "snapshot");
	const sum = (field: "balance" | "sent" | "received" | "opening"): number =>
		[...accountFacts.values()].reduce((total, { value }) => total + numberIn(value, field), 0);
	return {
		accounts: members.map(
			(member): Account => ({
				...member,
				balance: numberIn(accountFacts.get(member.node)?.value, "balance"),
				index: accountFacts.get(member.node)?.index ?? -1,
			}),
		),
		held: sum("balance"),
		inFlight: sum("sent") - sum("received"),
		opening: sum("opening"),
	};
}

export interface SnapshotRow {
	readonly snapshot: number;
	/** Number of members that have reported their part. */
	readonly parts: number;
	readonly members: number;
	readonly balances: number;
	readonly inFlight: number;
	readonly total: number;
	readonly markers: number;
	readonly markersExpected: number;
	/** Indexes of the snapshot's start and part events. */
	readonly indexes: readonly number[];
}

/** Latest first. */
export function snapshotsOf(props: ModelInput): readonly SnapshotRow[] {
	const rows = new Map<number, SnapshotRow>();
	const begun = new Map(entriesOf(props, snapshotBegun).map(({ value, index }) => [numberIn(value, "snapshot"), [index]]));
	for (const { value, index } of entriesOf(props, partFinished)) {
		const snapshot = numberIn(value, "snapshot");
		const previous = rows.get(snapshot);
		rows.set(snapshot, {
			snapshot,
			parts: (previous?.parts ?? 0) + 1,
			members: numberIn(value, "members"),
			balances: (previous?.balances ?? 0) + numberIn(value, "balance"),
			inFlight: (previous?.inFlight ?? 0) + numberIn(value, "underway"),
			total: numberIn(value, "total"),
			markers: (previous?.markers ?? 0) + numberIn(value, "markersSent"),
			markersExpected: numberIn(value, "markersExpected"),
			indexes: [...(previous?.indexes ?? begun.get(snapshot) ?? []), index],
		});
	}
	return [...rows.values()].sort((a, b) => b.snapshot - a.snapshot);
}

/** "open" until every member has reported its part. */
export function checkSnapshot({ parts, members, balances, inFlight, total }: SnapshotRow): "open" | "right" | "wrong" {
	if (parts < members) return "open";
	return balances + inFlight === total ? "right" : "wrong";
}
