/** UI strings for the replicated log lesson drawing. */
import { pluralise } from "../../../shared/plural.ts";

export const lessonLogStrings = {
	label: "Servers and the last entries of their logs",
	leader: "leader",
	oldLeader: "old leader",
	pausedLeader: "leader, paused",
	follower: "follower",
	candidate: "candidate",
	columns: ["Server", "Term", "Voted for"],
	itself: "itself",
	key: "A box is a log entry and shows its term.",
	committed: "committed",
	uncommitted: "not committed",
	running: (count: number, total: number) => `${count} of ${pluralise(total, "server")} running`,
	majority: (running: string) => `${running}: a majority`,
	noMajority: (running: string) => `${running}: no majority`,
	noQuorum: (running: string) => `${running}, but too few votes in reach`,
	leaderObstacles: { paused: "The leader is paused", noMajority: "The leader reaches no majority" },
	failed: (count: number) => `${pluralise(count, "order")} failed`,
	endsEarlier: (index: number, term: number | undefined) =>
		`The log ends with entry ${index}${term === undefined ? "" : ` of term ${term}`}.`,
} as const;
