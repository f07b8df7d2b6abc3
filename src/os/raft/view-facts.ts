/**
 * Publishes what the window shows about a server: role, term, vote, the progress of a leader's followers, and how long
 * a follower has received no message from a leader. A fact is published only if it changed, and progress at most once
 * per heartbeat. Checks do not use these facts: see log-facts.ts. Pure.
 *
 * Must not know: disk, network, state machine.
 */
import type { Alarm, NodeContext } from "../../core/node-api.ts";
import type { FactValue } from "../../shared/fact.ts";
import { followersProgress, leaderSilent, serverState } from "./fact-names.ts";
import type { Raft } from "./raft.ts";
import type { RaftOptions } from "./types.ts";

export const silenceTimer = "raft.silence";

type RaftView = Pick<Raft, "role" | "term" | "vote" | "leader" | "votes" | "quorum" | "wakeUs" | "progress"> &
	Pick<Raft, "members" | "membersIndex" | "hasLostDisk">;

type ServerFact = FactValue<typeof serverState>;

const isSameList = (a: readonly string[] = [], b: readonly string[] = []): boolean =>
	a.length === b.length && a.every((name, index) => name === b[index]);

/** Runs after every message, so it does not serialise. */
function isSameServer(a: ServerFact, b: ServerFact): boolean {
	return (
		a.role === b.role &&
		a.term === b.term &&
		a.vote === b.vote &&
		a.leader === b.leader &&
		a.quorum === b.quorum &&
		isSameList(a.votes, b.votes) &&
		a.roll?.index === b.roll?.index &&
		a.roll?.hasLostDisk === b.roll?.hasLostDisk &&
		isSameList(a.roll?.voters, b.roll?.voters)
	);
}

export class ViewFacts {
	readonly #ctx: NodeContext;
	readonly #options: RaftOptions;
	readonly #silence: Alarm;
	#publishedServer: ServerFact | null = null;
	#publishedProgress = "";
	#progressPublishedUs = Number.NEGATIVE_INFINITY;
	#wakeUs = Number.POSITIVE_INFINITY;
	#isWaiting = false;

	constructor(ctx: NodeContext, options: RaftOptions) {
		this.#ctx = ctx;
		this.#options = options;
		this.#silence = ctx.alarm(silenceTimer, () => this.#publishSilence());
	}

	/** Call this after each possible change. */
	show(raft: RaftView): void {
		this.#publishServer(raft);
		this.#publishProgress(raft);
		this.#watchSilence(raft);
	}

	#publishServer(raft: RaftView): void {
		const { role, term, vote, leader, votes, quorum } = raft;
		const fact: ServerFact = {
			role,
			term,
			vote,
			leader,
			votes: [...votes].sort(),
			quorum,
			...(this.#options.readmits && {
				roll: { index: raft.membersIndex, voters: raft.members.voters, hasLostDisk: raft.hasLostDisk },
			}),
		};
		if (this.#publishedServer !== null && isSameServer(fact, this.#publishedServer)) return;
		this.#publishedServer = fact;
		this.#ctx.fact(serverState, fact);
	}

	/** Changes in between are published with the next heartbeat. */
	#publishProgress(raft: RaftView): void {
		const nowUs = this.#ctx.monoUs();
		if (nowUs - this.#progressPublishedUs < this.#options.heartbeatUs && raft.role === "leader") return;
		const fact = { followers: raft.progress().map(({ node, match, next }) => [node, match, next] as const) };
		const serialised = fact.followers.length === 0 ? "" : JSON.stringify(fact);
		if (serialised === this.#publishedProgress) return;
		this.#publishedProgress = serialised;
		this.#progressPublishedUs = nowUs;
		this.#ctx.fact(followersProgress, serialised === "" ? { gone: true } : fact);
	}

	/** If the deadline moves, a message from a leader has arrived. Only a long silence is published. */
	#watchSilence({ role, wakeUs }: RaftView): void {
		const deadlineUs = role === "leader" ? Number.POSITIVE_INFINITY : wakeUs;
		if (deadlineUs === this.#wakeUs) return;
		this.#wakeUs = deadlineUs;
		if (this.#isWaiting) this.#ctx.fact(leaderSilent, { gone: true });
		this.#isWaiting = false;
		if (deadlineUs === Number.POSITIVE_INFINITY) this.#silence.stop();
		else this.#silence.set(Math.max(0, deadlineUs - this.#ctx.monoUs() - Math.floor(this.#options.electionUs / 2)));
	}

	#publishSilence(): void {
		this.#isWaiting = true;
		this.#ctx.fact(leaderSilent, { inUs: Math.max(0, this.#wakeUs - this.#ctx.monoUs()) });
	}
}
