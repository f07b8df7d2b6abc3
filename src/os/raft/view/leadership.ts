/** Explains who leads a Raft cluster: the votes, the quorum, and the servers that the network cuts off. Pure. */
import { findLeader, type ServerRow } from "./model.ts";
import { explainMissingVotes, explainVacancy } from "./no-leader.ts";
import { raftStrings as labels } from "./strings.ts";

export interface Leadership {
	/**
	 * `blocked`: the leader cannot commit. `contested`: several servers lead the same term. `electing`: there is no leader,
	 * but a server can win. `none`: no server can.
	 */
	readonly kind: "working" | "blocked" | "contested" | "electing" | "none";
	readonly headline: string;
	/** Sentences that say why. */
	readonly reasons: readonly string[];
	/** The running servers that cannot talk to the leader. */
	readonly cutOff: ReadonlySet<number>;
}

export function explainLeadership(rows: readonly ServerRow[]): Leadership {
	const leader = findLeader(rows);
	if (leader === undefined) {
		const { cause, reasons } = explainVacancy(rows);
		const kind = cause === "electing" || cause === "waiting" ? "electing" : "none";
		return { kind, headline: labels.noLeader, reasons, cutOff: new Set() };
	}
	const up = rows.filter(({ status }) => status === "up");
	const { name, term, quorum } = leader;
	const rivals = rows.filter((row) => row.role === "leader" && row.term === term).map((row) => row.name);
	if (rivals.length > 1)
		return {
			kind: "contested",
			headline: labels.severalLeaders(rivals, term),
			reasons: [labels.votesNeeded(quorum)],
			cutOff: new Set(),
		};
	const cutOff = up.filter(({ node }) => !leader.reachedNodes.includes(node));
	const isPaused = leader.status === "paused";
	const canCommit = !isPaused && leader.votesInReach >= quorum;
	const reasons = [
		labels.electedBy(leader.voters),
		cutOff.length === 0 || isPaused
			? labels.servers(up.length, rows.length)
			: labels.reaches(leader.reachedNodes.length, rows.length),
	];
	if (!isPaused && (cutOff.length > 0 || !canCommit)) reasons.push(labels.quorum(quorum));
	if (cutOff.length > 0) reasons.push(labels.cutOffServers(cutOff.map((row) => row.name)));
	reasons.push(...explainMissingVotes(up));
	const problem = isPaused ? labels.leaderPaused(name, term) : labels.leaderBlocked(name, term);
	return {
		kind: canCommit ? "working" : "blocked",
		headline: canCommit ? labels.leaderSummary(name, term) : problem,
		reasons,
		cutOff: new Set(cutOff.map(({ node }) => node)),
	};
}
