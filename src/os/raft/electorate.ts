/** Who can reach a quorum. The narrator, the storyteller and the drawing share it. Pure. */
import { getFieldByPath } from "../../shared/check/fact-fields.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { planIndexOf } from "../../shared/plan/plan-index.ts";
import { storeServiceName, type VoterRoll } from "./fact-names.ts";

export interface Electorate<Server> {
	/** Those that have a vote at this time. */
	readonly voters: readonly Server[];
	/** Whether `to` runs, and messages pass in both directions. Not asked for a server and itself. */
	canAnswer(way: { readonly from: Server; readonly to: Server }): boolean;
}

/** The votes that a running server can collect, its own included if it has one. */
export const countVotesInReach = <Server>({ voters, canAnswer }: Electorate<Server>, from: Server): number =>
	voters.filter((to) => to === from || canAnswer({ from, to })).length;

/** The voters after the latest change that any of these servers knows of; undefined without a roll. */
export function latestVoters(rolls: readonly VoterRoll[]): readonly string[] | undefined {
	return rolls.toSorted((a, b) => b.index - a.index)[0]?.voters;
}

export interface VotingRules {
	/** Null if every server votes. */
	readonly voters: readonly number[] | null;
	/** Null for a majority. */
	readonly quorum: number | null;
}

/** As the lab sets them for a server; a change of members can replace them. */
export function readVotingRules(plan: Plan, server: number): VotingRules {
	const config = plan.nodes[server]?.services.find(({ service }) => service === storeServiceName)?.config ?? null;
	const patterns = getFieldByPath(config, "voters");
	const { nodesMatching } = planIndexOf(plan);
	const hasList = Array.isArray(patterns) && patterns.length > 0;
	return {
		voters: hasList ? patterns.flatMap((pattern) => nodesMatching(String(pattern))) : null,
		quorum: Number(getFieldByPath(config, "quorum") ?? 0) || null,
	};
}
