/** View model for Paxos: the acceptors' promises and acceptances, the proposers' phases, and what is chosen. Pure. */

import type { FactValue } from "../../../shared/fact.ts";
import { captionEach, plain } from "../../../shared/view/captions.ts";
import {
	isInMemory,
	isWipedSince,
	latestByNode,
	listMembers,
	type Member,
	selectFacts,
	selectMemoryFacts,
} from "../../../shared/view/members.ts";
import { readString } from "../../../shared/view/values.ts";
import type { CaptionProps, Captions } from "../../../shared/view/view.ts";
import {
	acceptorService,
	acceptorState,
	majorityOf,
	proposalAccepted,
	proposerService,
	proposerState,
	valueLearned,
} from "../fact-names.ts";
import { paxosStrings as labels } from "./strings.ts";

export const paxosFacts: readonly string[] = [acceptorState, proposalAccepted, proposerState, valueLearned];

export interface AcceptorRow extends Member, FactValue<typeof acceptorState> {
	readonly eventIndex: number | undefined;
}

interface ProposerRow extends Member {
	/** Undefined while it is down. */
	readonly state: FactValue<typeof proposerState> | undefined;
}

export interface PaxosModel {
	readonly acceptors: readonly AcceptorRow[];
	readonly proposers: readonly ProposerRow[];
	/** More than one violates the invariant. */
	readonly chosen: readonly string[];
	/** By chosen value: the latest event that shows it to be chosen. */
	readonly choiceEvents: ReadonlyMap<string, number>;
}

/** An acceptor that is down has what its disk holds. */
function readAcceptors(props: CaptionProps): readonly AcceptorRow[] {
	const states = latestByNode(selectFacts(props, acceptorState));
	return listMembers(props, acceptorService).map((member) => {
		const entry = states.get(member.node);
		if (entry === undefined || (!isInMemory(props, entry) && isWipedSince(props, entry)))
			return { ...member, promised: 0, ballot: 0, value: null, eventIndex: undefined };
		const config = props.plan.nodes[member.node]?.services.find(({ service }) => service === acceptorService)?.config;
		const isPromiseLost = !isInMemory(props, entry) && readString(config, "promises") === "memory";
		const promised = isPromiseLost ? entry.value.ballot : entry.value.promised;
		return { ...member, ...entry.value, promised, eventIndex: entry.index };
	});
}

function readChosen(props: CaptionProps, acceptorCount: number): PaxosModel["choiceEvents"] {
	const byProposal = Map.groupBy(selectFacts(props, proposalAccepted), ({ value }) => `${value.ballot} ${value.value}`);
	const majorities = [...byProposal.values()].filter((entries) => entries.length >= majorityOf(acceptorCount));
	// A long run has more acceptances than a view gets, so it also counts what proposers have learned.
	const entries = [...majorities.flat(), ...selectFacts(props, valueLearned)];
	return new Map(entries.toSorted((a, b) => a.index - b.index).map(({ value, index }) => [value.value, index]));
}

export function readPaxos(props: CaptionProps): PaxosModel {
	const acceptors = readAcceptors(props);
	const states = latestByNode(selectMemoryFacts(props, proposerState));
	const proposers = listMembers(props, proposerService).map((member) => {
		const entry = states.get(member.node);
		return { ...member, state: entry?.value };
	});
	const choiceEvents = readChosen(props, acceptors.length);
	return { acceptors, proposers, chosen: [...choiceEvents.keys()], choiceEvents };
}

function describeProposer({ phase, ballot, own, value }: FactValue<typeof proposerState>): string {
	return labels.proposerCaption[phase]({ ballot, value: value ?? own });
}

export function captionProposers({ proposers }: PaxosModel): Captions["byNode"] {
	return captionEach(proposers, ({ state }) => (state === undefined ? null : plain(describeProposer(state))));
}

/** Only what each proposer wants or has learned. Its phase would announce the next step of a walkthrough. */
export function captionOwnValues({ proposers }: PaxosModel): Captions["byNode"] {
	return captionEach(proposers, ({ state }) => {
		if (state === undefined) return null;
		return plain(describeProposer(state.phase === "done" ? state : { ...state, phase: "idle", value: null }));
	});
}
