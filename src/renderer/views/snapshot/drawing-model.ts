/** View model for the bank drawing: where the coins are now, and what the latest snapshot recorded. Pure. */
import { partFinished, snapshotBegun } from "../../../os/snapshot/fact-names.ts";
import { type Bank, readBank, readSnapshots, type SnapshotRow } from "../../../os/snapshot/view/model.ts";
import { listMembers, selectFacts } from "../../../shared/view/members.ts";
import { readNumber, readString } from "../../../shared/view/values.ts";
import type { ViewProps } from "../../../shared/view/view.ts";

export interface LatestCount {
	readonly begunUs: number;
	/** False if the branches are only asked for their balances. */
	readonly usesMarkers: boolean;
	/** Names of the branches that have not finished their part. */
	readonly unfinished: readonly string[];
	/** What the finished branches have recorded, by node index. */
	readonly parts: ReadonlyMap<number, { readonly balance: number; readonly underway: number }>;
	/** Null until every branch has finished. */
	readonly result: SnapshotRow | null;
}

export interface BankModel {
	/** Of the running branches, by node index. */
	readonly balances: ReadonlyMap<number, number>;
	readonly branchCount: number;
	readonly inBranches: number;
	readonly inTransit: Bank["inFlight"];
	readonly count: LatestCount | null;
}

const service = "snapshot";

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf" | "cluster">;

export function buildBankModel(props: ModelInput): BankModel {
	const { accounts, inFlight } = readBank(props);
	// A branch publishes its balance only once it has started.
	const balances = new Map(
		accounts
			.filter(({ isAlive }) => isAlive)
			.map(({ node, balance }) => [node, balance ?? readNumber(configOf(props, node), "balance")]),
	);
	return {
		balances,
		branchCount: accounts.length,
		inBranches: [...balances.values()].reduce((sum, balance) => sum + balance, 0),
		inTransit: inFlight,
		count: readLatestCount(props),
	};
}

function readLatestCount(props: ModelInput): LatestCount | null {
	const begun = selectFacts(props, snapshotBegun).at(-1);
	if (begun === undefined) return null;
	// Snapshot numbers begin again when the first branch restarts.
	const parts = selectFacts(props, partFinished).filter(
		({ index, value }) => index > begun.index && value.snapshot === begun.value.snapshot,
	);
	const unfinished = listMembers(props, service).filter((member) => !parts.some(({ node }) => node === member.node));
	const [result = null] = unfinished.length === 0 ? readSnapshots({ ...props, facts: parts }) : [];
	return {
		begunUs: begun.atUs,
		usesMarkers: readString(configOf(props, begun.node), "mistake") !== "no-markers",
		unfinished: unfinished.map(({ name }) => name),
		parts: new Map(parts.map(({ node, value }) => [node, value])),
		result,
	};
}

function configOf({ plan }: ModelInput, node: number) {
	return plan.nodes[node]?.services.find((used) => used.service === service)?.config;
}
