/** UI strings for the Raft view. */
import { plural } from "../../strings/words.ts";

export const raftStrings = {
	title: "Raft",
	description: "Each row is a server's log. Entries on the disks of a majority are committed.",
	roles: {
		leader: "leader",
		follower: "follower",
		candidate: "candidate",
		preCandidate: "pre-vote",
		starting: "starting",
	} as {
		readonly [role: string]: string;
	},
	term: (term: number) => `term ${term}`,
	votedFor: (name: string) => `voted for ${name}`,
	votedSelf: "voted for itself",
	noVote: "no vote yet",
	votes: (granted: number, quorum: number) => `${granted} of ${plural(quorum, "vote")}`,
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
		uncommitted: "on disk, not committed",
		match: "match: last entry known to be there",
		next: "next: entry to send next",
	},
	behind: (entries: number) => `${plural(entries, "entry", "entries")} behind the longest log`,
	noLog: "empty log",
	entry: (index: number, term: number, isCommitted: boolean) =>
		`entry ${index}, term ${term}${isCommitted ? ", committed" : ""}`,
	logLabel: (name: string) => `Log of ${name}`,
	noLeader: "No leader",
	leaderSummary: (name: string, term: number) => `${name} is the leader in term ${term}`,
	servers: (count: number, total: number) => `${count} of ${plural(total, "server")} up`,
} as const;
