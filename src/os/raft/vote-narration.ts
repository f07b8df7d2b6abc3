/**
 * Follows which name servers of the one computer have a vote, and tells when one loses or regains it. The servers of
 * other labs do not publish their voters, so it claims nothing about them. Pure.
 */
import { joinWithAnd } from "../../shared/command/wording.ts";
import type { Narration } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import type { Vote } from "../common/quorum-narration.ts";
import { isRunning } from "../common/work.ts";
import { latestVoters, readVotingRules } from "./electorate.ts";
import { storeServiceName, type VoterRoll } from "./fact-names.ts";
import { majorityOf } from "./safety.ts";

const namesMax = 2;

export class VoteNarration {
	readonly #run: Narration;
	/** The latest of each server, also of one that is down. */
	readonly #rolls = new Map<number, VoterRoll>();
	/** The servers that were wiped while they were down, and have published nothing since. */
	readonly #wiped = new Set<number>();
	/** The servers whose journal was on a drive that has failed. */
	readonly #failed = new Set<number>();
	#voters: readonly number[] | undefined;

	constructor(run: Narration) {
		this.#run = run;
		run.onEvent("diskWiped", ({ node }) => {
			// A running server saves its state again, from memory.
			if (!this.#rolls.has(node) || run.faults.on(node, "down") === null) return;
			this.#wiped.add(node);
			run.checkReasons();
		});
		run.onEvent("driveFailed", ({ node, fields }) => {
			if (!this.#rolls.has(node) || fields.drive !== 0) return;
			this.#failed.add(node);
			run.checkReasons();
		});
	}

	/** Undefined if no server has published them. */
	get voters(): readonly number[] | undefined {
		return this.#voters;
	}

	hasLostDisk(node: number): boolean {
		// With a failed drive, a server runs until its next write.
		const hasFailed = this.#failed.has(node) && this.#run.faults.on(node, "down") !== null;
		return hasFailed || this.#wiped.has(node) || this.#rolls.get(node)?.hasLostDisk === true;
	}

	onRoll(roll: VoterRoll, node: number): void {
		const hadLostDisk = this.#rolls.get(node)?.hasLostDisk ?? false;
		this.#wiped.delete(node);
		this.#rolls.set(node, roll);
		this.#voters = latestVoters([...this.#rolls.values()])?.map(this.#run.nodeOf);
		if (roll.hasLostDisk === hadLostDisk) return;
		this.#run.tell(
			roll.hasLostDisk
				? {
						topic: "lost votes",
						tone: "problem",
						text: `${who} started with an empty disk and had no vote`,
						label: `${who}: no vote`,
					}
				: { topic: "readmissions", tone: "recovery", text: `${who} could vote again`, label: `${who} votes again` },
		);
	}

	/** A clause about the running servers without a vote; null if there are none. */
	describeVoteless({ voters, neededCount }: Pick<Vote, "voters" | "neededCount">): string | null {
		const names = voters.filter((node) => this.hasLostDisk(node) && isRunning(this.#run, node)).map(this.#run.nameOf);
		if (names.length === 0) return null;
		const subject = names.length > namesMax ? `${names.length} name servers` : joinWithAnd(names);
		const need = `a leader needs ${neededCount} of the ${voters.length} votes`;
		return `${subject} ${names.length === 1 ? "has" : "have"} no vote, and ${need}`;
	}

	/** A clause if no repair lets any server win an election. Only a leader readmits servers, so that is final. */
	describeEnd(): string | null {
		const { plan, nodeOf } = this.#run;
		const lostCount = [...this.#rolls.keys()].filter((node) => this.hasLostDisk(node)).length;
		const areAllKnown = this.#rolls.size === this.#run.nodesOf(storeServiceName).length;
		const canWin = ([node, { voters }]: readonly [number, VoterRoll]): boolean => {
			const quorum = readVotingRules(plan, node).quorum ?? majorityOf(voters.length);
			return !this.hasLostDisk(node) && voters.filter((name) => !this.hasLostDisk(nodeOf(name))).length >= quorum;
		};
		if (lostCount === 0 || !areAllKnown || [...this.#rolls].some(canWin)) return null;
		const loss = lostCount === 1 ? "a name server lost its disk" : `${lostCount} name servers lost their disks`;
		return `${loss}, so the computer can never work again`;
	}
}
