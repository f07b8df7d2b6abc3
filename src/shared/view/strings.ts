/** UI strings for the captions that belong to no single service. */
import { pluralise } from "../plural.ts";

export const clientsCaptionStrings = {
	waiting: (count: number) => pluralise(count, "request waits", "requests wait"),
	errors: (count: number) => `${pluralise(count, "error")} a second`,
	/** Not "all served": requests may be waiting that are not overdue yet. */
	noErrors: "no errors",
	allFail: (noun: string) => `every ${noun} fails`,
	request: "request",
} as const;

/** The captions and conclusions of every service that has a leader. */
export const leadershipCaptionStrings = {
	leader: "leader",
	cutOff: "cut off",
	formerLeader: "was the leader",
	leads: (name: string) => `${name} is the leader`,
	severalLeaders: (count: number) => `${count} nodes act as the leader`,
	noLeader: "there is no leader",
	firstElection: "the first leader is not elected yet",
} as const;

export const gaugeStrings = {
	busyLegend: "how busy",
	limitedLegend: "how busy, and the balancer’s limit",
	busy: (percent: number) => `${percent}% busy`,
} as const;
