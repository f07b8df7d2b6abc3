/** UI strings for the Raft view. */
import { joinWithAnd } from "../../../shared/command/wording.ts";
import { pluralise } from "../../../shared/plural.ts";

const namesMax = 5;
const listServers = (names: readonly string[]): string =>
	names.length > namesMax ? pluralise(names.length, "server") : joinWithAnd(names);
const agree = (names: readonly string[], one: string, many: string): string =>
	`${listServers(names)} ${names.length === 1 ? one : many}`;

export const raftStrings = {
	title: "Raft",
	description: "Each row is a log. A cell is an entry, and shows the entry's term.",
	roles: {
		leader: "leader",
		follower: "follower",
		candidate: "candidate",
		preCandidate: "pre-vote",
		starting: "starting",
	} as {
		readonly [role: string]: string;
	},
	oldLeader: "old leader",
	cutOff: "cut off",
	replaced: "replaced, unaware",
	wasLeader: "was the leader",
	noVote: { wiped: "no vote: disk wiped", notVoter: "not a voter" },
	partition: "Partition",
	term: (term: number) => `term ${term}`,
	votedFor: (name: string) => `voted for ${name}`,
	votesWon: (count: number) => `won ${pluralise(count, "vote")}`,
	votes: (granted: number, quorum: number) => `${granted} of ${pluralise(quorum, "vote")}`,
	trialVotes: (granted: number, quorum: number) => `${granted} of ${pluralise(quorum, "trial vote")}`,
	preVote: "A pre-vote is a trial election.",
	electionIn: (text: string) => `election in ${text}`,
	electionDue: "election due",
	follows: (leader: string) => `follows ${leader}`,
	noKnownLeader: "no leader",
	commitIndex: (index: number) => `commit ${index}`,
	lastIndex: (index: number) => `last ${index}`,
	match: "match",
	markerLabel: (name: string, isMatch: boolean) =>
		isMatch
			? `match index of ${name}: last entry known to be there`
			: `next index of ${name}: next entry that the leader sends`,
	next: "next",
	legend: {
		committed: "committed",
		uncommitted: "no commit known",
		commitIndex: "commit index",
		match: "match: acknowledged",
		next: "next: to send",
	},
	behind: (entries: number) => `${pluralise(entries, "entry", "entries")} behind`,
	noLog: "empty log",
	entry: (index: number, term: number, isCommitted: boolean) =>
		`entry ${index}, term ${term}${isCommitted ? ", committed" : ""}`,
	logLabel: (name: string) => `Log of ${name}`,
	noLeader: "No leader",
	leaderSummary: (name: string, term: number) => `${name} is the leader in term ${term}`,
	servers: (count: number, total: number) => `${count} of ${pluralise(total, "server")} up.`,
	leaderBlocked: (name: string, term: number) => `${name} is the leader in term ${term}, but cannot commit`,
	leaderPaused: (name: string, term: number) => `${name} is the leader in term ${term}, but is paused`,
	severalLeaders: (names: readonly string[], term: number) =>
		`${listServers(names)} are leaders in the same term ${term}`,
	electedBy: (voters: readonly string[]) => `Elected by ${listServers(voters)}.`,
	reaches: (count: number, total: number) => `It reaches ${count} of ${pluralise(total, "server")}.`,
	quorum: (quorum: number) => `A commit needs ${quorum}.`,
	cutOffServers: (names: readonly string[]) => `Cut off: ${listServers(names)}.`,
	votesNeeded: (quorum: number) => `A leader needs ${pluralise(quorum, "vote")}.`,
	/** Why there is no leader. */
	why: {
		voters: (count: number) => (count === 0 ? "No server can vote." : `Only ${pluralise(count, "server")} can vote.`),
		reach: (votes: number) => `The network lets no server reach more than ${votes}.`,
		staleLog: (names: readonly string[]) =>
			`Only ${agree(names, "reaches enough servers, but its log is", "reach enough servers, but their logs are")} too old.`,
		refuse: (names: readonly string[]) =>
			`${agree(names, "has a newer log and refuses", "have newer logs and refuse")}.`,
		electing: (names: readonly string[]) => `An election is running: ${agree(names, "asks", "ask")} for votes.`,
		waiting: (names: readonly string[]) =>
			`${agree(names, "can win, but waits", "can win, but wait")} for an election timeout.`,
		degraded: (names: readonly string[]) => `Votes of ${listServers(names)} can be late or lost.`,
		noVote: {
			down: (names: readonly string[]) => `${agree(names, "is", "are")} down.`,
			booting: (names: readonly string[]) => `${agree(names, "is", "are")} starting.`,
			paused: (names: readonly string[]) => `${agree(names, "is", "are")} paused.`,
			off: (names: readonly string[]) => `${agree(names, "is", "are")} off.`,
			wiped: (names: readonly string[]) => `${agree(names, "lost its disk", "lost their disks")} and may not vote.`,
			notVoter: (names: readonly string[]) => `${agree(names, "is not a voter", "are not voters")}.`,
		},
	},
} as const;

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const raftCaptionStrings = {
	follower: "follower",
	candidate: "candidate",
	leaderOf: (term: number) => `leader of term ${term}`,
	oldLeader: "outdated leader",
	blockedLeader: "leader, no quorum",
	cutOff: "cut off from leader",
	noVote: "has no vote",
	wiped: (names: readonly string[]) =>
		`${agree(names, "lost its disk and has", "lost their disks and have")} no vote yet`,
	/** Not "can get": a voter with a newer log refuses. */
	votesInReach: (count: number) => `${pluralise(count, "vote")} in reach`,
	leaderPaused: "the leader is paused",
	noQuorum: "the leader has no quorum",
} as const;

export const raftShelfStrings = {
	latestChange: "The event below is the latest change to this log. It may be about another entry.",
	noun: ["log entry", "log entries"],
	committed: "log entry, with its term",
	uncommitted: "not committed yet",
	compacted: "entry in a snapshot",
	inSnapshot: (index: number) => `entry ${index}, in a snapshot`,
	copies: (count: number, quorum: number) => [
		`on ${pluralise(count, "server")}, needs ${quorum}`,
		`on ${count}, needs ${quorum}`,
	],
	behind: (count: number) => [raftStrings.behind(count), `${count} behind`],
} as const;
