/** UI strings for the leader election view. */
import { pluralise } from "../../../shared/plural.ts";

export const electionStrings = {
	title: "Election",
	description: "The winner of each election, and how many messages it took.",
	leaderSummary: (name: string, followers: number, total: number) =>
		`${name} is the leader for ${followers} of ${pluralise(total, "running node")}`,
	multipleLeaders: (names: readonly string[]) => `${names.join(" and ")} are leaders at the same time`,
	bothWon: (names: readonly string[], round: number) => `${names.join(" and ")} both won round ${round}`,
	noLeader: "No leader",
	electing: (count: number) => `${pluralise(count, "node")} in an election`,
	/** By the status of the node that the others follow. */
	leaderAbsent: {
		down: (name: string) => `Leader ${name} is down, not detected yet`,
		booting: (name: string) => `Leader ${name} is restarting, not detected yet`,
		paused: (name: string) => `Leader ${name} is paused, not detected yet`,
		off: (name: string) => `Leader ${name} is off`,
		up: (name: string) => `Nodes follow ${name}, which does not lead now`,
	},
	cutOff: (count: number, leader: string) => `${pluralise(count, "follower")} cut off from ${leader}`,
	rounds: "Rounds and their messages",
	messages: (round: number) => `Messages of round ${round}`,
	formulas: { bully: "n² − n − 1", ring: "n·Hₙ + n" } as { readonly [algorithm: string]: string },
	round: "Round",
	roundTitle: (round: number) => `round ${round}`,
	roundColumns: { winner: "winner", messages: "messages", expected: "expected", worstCase: "maximum" },
	noWinner: "none yet",
	twoWinners: (names: readonly string[]) => `${names.join(" and ")}`,
} as const;

export const electionArrowStrings = {
	legend: { follow: "follows", stuck: "follows a silent leader" },
	follows: (follower: string, leader: string) => `${follower} follows ${leader}`,
	round: "Election round",
} as const;
