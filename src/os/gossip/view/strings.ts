/** UI strings for the gossip view. */
import { pluralise } from "../../../shared/plural.ts";

export const gossipStrings = {
	title: "Gossip",
	description: "Each square is a node, with the round in which it learned the rumour.",
	modes: { push: "push", pull: "pull", "push-pull": "push and pull" } as { readonly [mode: string]: string },
	allInformed: (count: number, round: number) =>
		`${count === 1 ? "1 node" : `All ${count} nodes`} learned the rumour by round ${round}`,
	someInformed: (count: number, total: number) =>
		`${count} of ${pluralise(total, "node")} ${count === 1 ? "knows" : "know"} the rumour`,
	round: (round: number) => `round ${round}`,
	rumoursTitle: "Rumours, latest first",
	startedBy: "Started by",
	knownTo: "Known to",
	rumourName: (origin: string, time: string) => `${origin} at ${time}`,
	share: (count: number, total: number) => `${count} of ${pluralise(total, "node")}`,
	membersTitle: "Nodes that know the rumour",
	informed: (name: string, round: number) => `${name} learned it in round ${round}`,
	uninformed: (name: string) => `${name} does not know it`,
	down: (name: string) => `${name} is down`,
	legend: { informed: "learned in this round", uninformed: "not learned yet", down: "down" },
	chart: "Nodes that know the rumour, by round",
	summary: (measured: number, expected: number, round: number) =>
		`${measured} after round ${round}, expected without losses: ${expected}`,
	measured: "measured",
	expected: "expected without losses",
	rounds: "Rounds until all nodes know the rumour",
	formula: "log₂ N + ln N",
	noFormula: "from the curve",
} as const;

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const gossipCaptionStrings = {
	informedSummary: "informed",
	informed: "knows the rumour",
	uninformed: "does not know it",
	filled: (count: number) => pluralise(count, "knows the latest rumour", "know the latest rumour"),
	hollow: (count: number) => pluralise(count, "does not", "do not"),
	down: (count: number) => `${count} down`,
	spread: (count: number, total: number) =>
		count === total
			? `all ${total} nodes know the rumour`
			: `${count} of ${total} nodes ${count === 1 ? "knows" : "know"} the rumour`,
} as const;
