/** What the services of a lab hold in memory, as the kernel inspects it. */
import type { LabMoment } from "./lab-truth.ts";

/** A running node's state of one service. */
export interface Inspected {
	readonly node: number;
	readonly name: string;
	readonly isUp: boolean;
	readonly state: { readonly [field: string]: unknown };
}

export function inspectAll({ kernel, plan }: LabMoment, service: string): readonly Inspected[] {
	return plan.nodes.flatMap(({ name, services }, node) => {
		const state = services.some((used) => used.service === service) ? kernel.inspect(node)?.[service] : undefined;
		return state === undefined ? [] : [{ node, name, isUp: kernel.nodes[node]?.status === "up", state }];
	});
}

export const countReach = ({ node }: Inspected, all: readonly Inspected[], { canTalk }: LabMoment): number =>
	all.filter((other) => other.isUp && canTalk(node, other.node)).length;

/** The Raft leader that a majority would obey. */
export function findWorkingLeader(all: readonly Inspected[], moment: LabMoment): Inspected | undefined {
	const hasMajority = (server: Inspected): boolean => {
		const { voters } = server.state.members as { readonly voters: readonly string[] };
		const voting = all.filter(({ name, state }) => voters.includes(name) && state.hasLostDisk !== true);
		return countReach(server, voting, moment) > voters.length / 2;
	};
	return all.find(
		(server) =>
			server.isUp &&
			server.state.role === "leader" &&
			hasMajority(server) &&
			all.every(({ state }) => state.leader == null || Number(state.term) <= Number(server.state.term)),
	);
}
