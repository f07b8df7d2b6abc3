/** View model for membership: the state that each member (observer) records for each other member (subject). Pure. */
import { opinionChanged } from "../../../os/membership/fact-names.ts";
import { entriesOf } from "../parts/members.ts";
import { numberIn, textIn } from "../parts/values.ts";
import type { ViewProps } from "../view.ts";

export const membershipFacts = [opinionChanged];
const service = "membership";

export interface Opinion {
	readonly state: string;
	/** Number of times the subject has started, as far as the observer knows; 0 if never heard from. */
	readonly life: number;
	readonly incarnation: number;
	/** Index of the source event. */
	readonly index: number;
}

export interface Member {
	readonly node: number;
	readonly name: string;
	readonly status: ReturnType<ViewProps["statusOf"]>;
	/** By subject node. Empty while this member is down. */
	readonly opinions: ReadonlyMap<number, Opinion>;
}

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf">;

/** In plan order. */
export function readMembers(props: ModelInput): readonly Member[] {
	const { plan, statusOf } = props;
	const nodes = plan.nodes.flatMap(({ name, services }, node) => (services.some((used) => used.service === service) ? [{ name, node }] : []));
	const nodeByName = new Map(nodes.map(({ name, node }) => [name, node]));
	const statesByObserver = new Map<number, Map<number, Opinion>>();
	for (const { node, key, value, index } of entriesOf(props, opinionChanged)) {
		const subject = nodeByName.get(key);
		if (subject === undefined) continue;
		const observerStates = statesByObserver.get(node) ?? new Map<number, Opinion>();
		statesByObserver.set(node, observerStates);
		observerStates.set(subject, { state: textIn(value, "state", "alive"), life: numberIn(value, "life"), incarnation: numberIn(value, "incarnation"), index });
	}
	return nodes.map(({ name, node }): Member => {
		const status = statusOf(node);
		const isAlive = status === "up" || status === "paused";
		return { node, name, status, opinions: isAlive ? (statesByObserver.get(node) ?? new Map()) : new Map() };
	});
}

export interface Summary {
	/** Number of suspicions held by members that are up. */
	readonly suspicions: number;
	/** Members that are up but considered dead by another. */
	readonly falselyDead: readonly string[];
	/** Crashed members, with the number of live members that still consider them alive. */
	readonly undetected: readonly { readonly name: string; readonly by: number }[];
}

export function summaryOf(members: readonly Member[]): Summary {
	const observers = members.filter(({ status }) => status === "up");
	const countObservers = ({ node }: Member, state: string): number => observers.filter(({ opinions }) => opinions.get(node)?.state === state).length;
	const down = members
		.filter(({ status }) => status === "down")
		.map((member): Summary["undetected"][number] => ({ name: member.name, by: countObservers(member, "alive") }));
	return {
		suspicions: members.reduce((sum, member) => sum + countObservers(member, "suspected"), 0),
		falselyDead: observers.filter((member) => countObservers(member, "dead") > 0).map(({ name }) => name),
		undetected: down.filter(({ by }) => by > 0),
	};
}
