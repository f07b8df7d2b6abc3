/** Turns a sample of the cluster into the words and looks of a timeline's lanes. */
import { readNodeStates } from "../../drawing/run-captions.ts";
import type { NodeChange } from "../../drawing/state-timeline/timeline-data.ts";
import { captionsByName } from "../../os/profiles.ts";
import { roleResolver } from "../../os/registry.ts";
import { asMap } from "../../shared/encoding/plain-value.ts";
import { oneLine } from "../../shared/events/preview.ts";
import { leaderRoleByFact } from "../../shared/plan/leader-facts.ts";
import type { ClusterSample } from "./cluster-sampler.ts";

export type LaneState = Omit<NodeChange, "atUs">;

export interface ClusterState {
	readonly atUs: number;
	readonly nodes: readonly LaneState[];
	/** Empty if there is none. */
	readonly problem: string;
}

const textCharsMax = 200;
const laneFields = ["text", "summary", "isTroubled", "isOverloaded", "isLeading", "term", "isFilled", "shade"] as const;

/** The id of the command that the node runs. */
export const commandOf = (lane: LaneState | undefined): string | undefined =>
	lane?.activity?.kind === "command" ? lane.activity.id : undefined;

export function isSameLaneState(a: LaneState, b: LaneState | undefined): boolean {
	return a === b || (laneFields.every((field) => a[field] === b?.[field]) && commandOf(a) === commandOf(b));
}

/** The leaders, each with its term if it has one. */
function readLeaders({ plan, cluster, roleFacts }: ClusterSample): ReadonlyMap<number, LaneState["term"]> {
	const claims = roleFacts.filter(({ name }) => leaderRoleByFact.has(plan.names[name] ?? ""));
	const { leaders } = roleResolver.resolve(plan, claims, cluster.nodes);
	// A node's last fact before its crash may still say that it leads.
	const current = claims.filter(
		({ node, name, value, atUs }) =>
			leaders.has(node) &&
			atUs >= (cluster.nodes[node]?.restartedUs ?? 0) &&
			roleResolver.classifyLeadership(plan.names[name] ?? "", value) !== "follows",
	);
	return new Map(
		current.map(({ node, value }) => {
			const fields = asMap(value);
			const word = ["term", "epoch"].find((field) => typeof fields[field] === "number" && fields[field] > 0);
			return [node, word && `${word} ${fields[word]}`];
		}),
	);
}

export function readClusterState(sample: ClusterSample): ClusterState {
	const { byNode, problem = "", filled } = readNodeStates(sample, captionsByName);
	const leaders = readLeaders(sample);
	const nodes = sample.cluster.nodes.map((_, node): LaneState => {
		const { text = "", tone, summary, activity } = byNode.get(node) ?? {};
		const term = leaders.get(node);
		return {
			text: oneLine(text, textCharsMax),
			...(summary !== undefined && { summary: oneLine(summary, textCharsMax) }),
			...((tone === "warning" || tone === "bad") && { isTroubled: true }),
			...(activity !== undefined && { activity }),
			...(leaders.has(node) && { isLeading: true }),
			...(term !== undefined && { term }),
			...(filled.includes(node) && { isFilled: true }),
		};
	});
	return { atUs: sample.cluster.virtualUs, nodes, problem: oneLine(problem, textCharsMax) };
}
