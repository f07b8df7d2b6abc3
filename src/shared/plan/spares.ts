/** Spares are the nodes that are off until their first `restart`. Pure. */
import type { Plan } from "./plan.ts";

type Nodes = Pick<Plan, "nodes">;

export const isSpare = (node: number, { nodes }: Nodes): boolean => nodes[node]?.startsOff === true;

export const hasSpares = ({ nodes }: Nodes): boolean => nodes.some(({ startsOff }) => startsOff === true);

/** Ascending. */
export const sparesOf = ({ nodes }: Nodes): readonly number[] =>
	nodes.flatMap(({ startsOff }, node) => (startsOff ? [node] : []));
