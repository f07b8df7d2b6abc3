/** View model for membership: the state that each member (observer) records for each other member (subject). Pure. */

import { type Member as ListedMember, listMembers, selectMemoryFacts } from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { opinionChanged } from "../fact-names.ts";

export const membershipFacts = [opinionChanged];

export interface PeerState {
	readonly state: string;
	/** Number of times the subject has started, as far as the observer knows; 0 if never heard from. */
	readonly startCount: number;
	readonly incarnation: number;
	/** Index of the source event. */
	readonly eventIndex: number;
}

export interface Member extends ListedMember {
	/** By subject node. A crash erases them. */
	readonly peerStates: ReadonlyMap<number, PeerState>;
}

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf" | "cluster">;

/** In plan order. */
export function readMembers(props: ModelInput): readonly Member[] {
	const nodes = listMembers(props, "membership");
	const nodeByName = new Map(nodes.map(({ name, node }) => [name, node]));
	const statesByObserver = new Map<number, Map<number, PeerState>>();
	for (const { node, key, value, index: eventIndex } of selectMemoryFacts(props, opinionChanged)) {
		const subject = nodeByName.get(key);
		if (subject === undefined) continue;
		const observerStates = statesByObserver.get(node) ?? new Map<number, PeerState>();
		statesByObserver.set(node, observerStates);
		observerStates.set(subject, {
			state: value.state,
			startCount: value.life,
			incarnation: value.incarnation,
			eventIndex,
		});
	}
	return nodes.map(
		(member): Member => ({
			...member,
			peerStates: statesByObserver.get(member.node) ?? new Map(),
		}),
	);
}

export interface Summary {
	/** Number of suspicions held by members that are up. */
	readonly suspicions: number;
	/** Members that are up but considered dead by another. */
	readonly falselyDead: readonly string[];
	/** Crashed members, with the number of live members that still consider them alive. */
	readonly undetected: readonly { readonly name: string; readonly observerCount: number }[];
}

export function summariseMembership(members: readonly Member[]): Summary {
	const observers = members.filter(({ status }) => status === "up");
	const countObservers = ({ node }: Member, state: string): number =>
		observers.filter(({ peerStates }) => peerStates.get(node)?.state === state).length;
	const down = members
		.filter(({ status }) => status === "down")
		.map((member): Summary["undetected"][number] => ({
			name: member.name,
			observerCount: countObservers(member, "alive"),
		}));
	return {
		suspicions: members.reduce((sum, member) => sum + countObservers(member, "suspected"), 0),
		falselyDead: observers.filter((member) => countObservers(member, "dead") > 0).map(({ name }) => name),
		undetected: down.filter(({ observerCount }) => observerCount > 0),
	};
}
