/** Captions for Raft: each server's role or, without a working leader, the votes in its reach. Pure. */

import { bad, captionEach, good, plain, summarised, warning } from "../../shared/view/captions.ts";
import { selectFacts } from "../../shared/view/members.ts";
import { leadershipCaptionStrings } from "../../shared/view/strings.ts";
import type { Caption, CaptionSource, ServiceConclusion } from "../../shared/view/view.ts";
import { leaderElected } from "../raft/fact-names.ts";
import { explainLeadership, type Leadership } from "../raft/view/leadership.ts";
import { findLeader, raftFacts, readServerRows, type ServerRow } from "../raft/view/model.ts";
import { outline } from "../raft/view/outline.ts";
import { readLogs } from "../raft/view/shelves.ts";
import { raftCaptionStrings } from "../raft/view/strings.ts";

export { profiles } from "./profile.ts";

const labels = raftCaptionStrings;
const leaderLabels = leadershipCaptionStrings;

export const captions: CaptionSource = {
	services: ["store"],
	factNames: raftFacts,
	outline,
	read(props) {
		const rows = readServerRows(props);
		const leadership = explainLeadership(rows);
		const isBooting = rows.every(({ status }) => status === "booting");
		const isFirstElection =
			selectFacts(props, leaderElected).length === 0 && (isBooting || leadership.kind === "electing");
		if (isFirstElection) {
			const byNode = captionEach(rows, ({ role }) => (role === "" ? null : plain(describeRole(role))));
			return { byNode, shelves: readLogs(rows), conclusion: { text: leaderLabels.firstElection } };
		}
		return {
			byNode: captionEach(rows, (row) => describeServer(row, leadership)),
			whileStopped: captionEach(rows, ({ wasLeader, status }) =>
				wasLeader && status === "down" ? bad(leaderLabels.formerLeader) : null,
			),
			shelves: readLogs(rows),
			conclusion: conclude(rows, leadership),
		};
	},
};

const describeRole = (role: string): string => (role === "follower" ? labels.follower : labels.candidate);

function describeServer(row: ServerRow, { kind, cutOff }: Leadership): Caption | null {
	if (row.role === "") return null;
	if (row.isOldLeader) return warning(labels.oldLeader);
	if (row.role === "leader") {
		if (kind === "blocked") return warning(labels.blockedLeader);
		return kind === "contested"
			? bad(leaderLabels.leader)
			: summarised(good(labels.leaderOf(row.term)), leaderLabels.leader);
	}
	if (row.isVoteCertain && row.noVoteReason !== null) return warning(labels.noVote);
	if (kind !== "working" && kind !== "contested")
		return warning(row.noVoteReason === null ? labels.votesInReach(row.votesInReach) : labels.noVote);
	if (cutOff.has(row.node)) return summarised(warning(labels.cutOff), leaderLabels.cutOff);
	return plain(describeRole(row.role));
}

function conclude(rows: readonly ServerRow[], { kind }: Leadership): ServiceConclusion {
	const leader = findLeader(rows);
	if (leader === undefined) return { text: leaderLabels.noLeader, isProblem: true };
	if (kind === "blocked")
		return { text: leader.status === "paused" ? labels.leaderPaused : labels.noQuorum, isProblem: true };
	const wiped = rows.filter((row) => row.isVoteCertain && row.noVoteReason === "wiped" && row.status === "up");
	if (kind === "working" && wiped.length > 0)
		return { text: labels.wiped(wiped.map(({ name }) => name)), isProblem: true };
	if (kind === "working") return { text: leaderLabels.leads(leader.name) };
	return { text: leaderLabels.severalLeaders(rows.filter(({ role }) => role === "leader").length), isProblem: true };
}
