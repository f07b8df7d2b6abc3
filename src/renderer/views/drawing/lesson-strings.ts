/** UI strings for the node captions and the chat drawing in lessons. */
import { formatThousands } from "../../../shared/units.ts";

export const lessonElectionStrings = {
	leader: "“I am the leader”",
	follows: (leader: string) => `follows ${leader}`,
	electing: "in an election",
} as const;

export const lessonMembershipStrings = {
	consideredCrashed: (observerCount: number) =>
		`“crashed”, ${observerCount === 1 ? "says 1 node" : `say ${observerCount} nodes`}`,
} as const;

export const lessonGossipStrings = { informed: "knows it" } as const;

export const lessonClockStrings = {
	exact: "exact",
	ahead: (ms: number) => `${ms} ms ahead`,
	behind: (ms: number) => `${ms} ms behind`,
} as const;

export const lessonBankStrings = {
	balance: (coins: number) => `${formatThousands(coins)} ${coins === 1 ? "coin" : "coins"}`,
} as const;

export const lessonChatStrings = {
	label: "What each node has read, in its order",
	noMessages: "No messages yet",
	ownMessage: "wrote",
	early: "too early",
} as const;

export const lessonMutexStrings = { inside: "using it", waiting: "waiting" } as const;
