/** Whether each message of a queue takes effect at least once, and at most once. Pure. */
import type {
	ClusterView,
	DiskEvent,
	Fact,
	FaultState,
	Invariant,
	InvariantFold,
	NodeEvent,
} from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { Layout } from "../database/config.ts";
import { serverService } from "../database/fact-names.ts";
import { workerStepped } from "./fact-names.ts";
import { type Fate, MessageFates } from "./message-fates.ts";
import type { TrackedMessage } from "./tracked-messages.ts";

/** Feeds the fates, and returns the first violation that an event has brought. */
abstract class FateFold implements InvariantFold {
	protected readonly fates: MessageFates;
	readonly #servers: readonly string[];
	#violation: string | null = null;

	constructor(cluster: ClusterView) {
		this.#servers = cluster.nodesWith(serverService).map(({ name }) => name);
		this.fates = new MessageFates(new Layout(cluster), (fate, message) => {
			const description = this.onFate(fate, message);
			this.#violation ??= description;
		});
	}

	protected abstract onFate(fate: Fate, message: TrackedMessage): string | null;

	protected abstract differsFromFirstVersion(): boolean;

	differsFromVersion(version: number): boolean {
		return this.fates.hasRestoredLog || (version === 1 && this.differsFromFirstVersion());
	}

	protected takeViolation(): string | null {
		const violation = this.#violation;
		this.#violation = null;
		return violation;
	}

	onFact(fact: Fact): string | null {
		this.fates.onFact(fact);
		return this.takeViolation();
	}

	onNodeEvent(event: NodeEvent): string | null {
		this.fates.onNodeEvent(event);
		return this.takeViolation();
	}

	onDiskEvent(event: DiskEvent): string | null {
		this.fates.onDiskEvent(event);
		return this.takeViolation();
	}

	onFaults({ stopped }: FaultState, atUs: number): void {
		for (const server of this.#servers) this.fates.setPaused(server, stopped.get(server) === "paused", atUs);
	}
}

function describeLoss({ number, queue, hadEffect, state }: TrackedMessage): string {
	const effect = hadEffect
		? `the database has ${state === "uncommitted" ? "not committed" : "lost"} the effect of message ${number}`
		: `message ${number} has had no effect`;
	return `${effect}, and neither ${queue} nor a worker has it any more`;
}

class LostMessages extends FateFold {
	#hasAppend = false;
	#lostCount = 0;
	/** The first version took any entry for an effect. */
	#hasLostEffect = false;
	/** A message was spared when the losses were counted, which they are with each violation and at the end. */
	#hasSparedInCount = false;

	protected override takeViolation(): string | null {
		const violation = super.takeViolation();
		if (violation !== null) this.#hasSparedInCount ||= this.fates.hasSpared;
		return violation;
	}

	protected onFate(fate: Fate, message: TrackedMessage): string | null {
		this.#hasAppend = true;
		if (fate !== "lost") return null;
		this.#lostCount++;
		this.#hasLostEffect ||= message.hadEffect;
		return describeLoss(message);
	}

	end(untilUs: number): string | null {
		this.fates.advanceTo(untilUs);
		this.#hasSparedInCount ||= this.fates.hasSpared;
		const [unnoticed] = this.fates.listUnnoticedLosses();
		return this.takeViolation() ?? (unnoticed === undefined ? null : describeLoss(unnoticed));
	}

	undecided(): string | null {
		return this.#hasAppend ? null : "no message was appended";
	}

	affectedCount(): number {
		return this.#lostCount + this.fates.listUnnoticedLosses().length;
	}

	protected differsFromFirstVersion(): boolean {
		const hasSpared = this.#hasSparedInCount || this.fates.hasSpared;
		return this.#hasLostEffect || hasSpared || this.fates.listUnnoticedLosses().length > 0;
	}
}

const describeRepeat = ({ number, saving }: TrackedMessage): string =>
	`message ${number} had already taken effect, and ${saving?.worker ?? "a worker"} made it take effect again`;

class RepeatedEffects extends FateFold {
	readonly #repeated = new RecentMap<string, null>();
	#hasEffect = false;
	#repeatedCount = 0;
	/** The first version counted the repeats that workers had heard of. */
	readonly #heard = { ids: new RecentMap<string, null>(), count: 0, hasDiffered: false };

	override onFact(fact: Fact): string | null {
		const heard = this.#heard;
		if (isFact(fact, workerStepped) && (fact.value.step === "saved" || fact.value.step === "skipped")) {
			const { id, step, times } = fact.value;
			this.#hasEffect = true;
			if (step === "saved" && times !== 1 && !heard.ids.has(id)) {
				heard.ids.set(id, null);
				heard.count++;
			}
		}
		const violation = super.onFact(fact);
		heard.hasDiffered ||= heard.count !== this.#repeatedCount;
		return violation;
	}

	protected onFate(fate: Fate, message: TrackedMessage): string | null {
		if (fate !== "repeated" || this.#repeated.has(message.id)) return null;
		this.#repeated.set(message.id, null);
		this.#repeatedCount++;
		return describeRepeat(message);
	}

	end(): string | null {
		const [unreported] = this.fates.listUnreportedRepeats();
		return unreported === undefined ? null : describeRepeat(unreported);
	}

	undecided(): string | null {
		return this.#hasEffect ? null : "no message has taken effect";
	}

	affectedCount(): number {
		const unreported = this.fates.listUnreportedRepeats().filter(({ id }) => !this.#repeated.has(id));
		return this.#repeatedCount + unreported.length;
	}

	protected differsFromFirstVersion(): boolean {
		return this.#heard.hasDiffered || this.#heard.count !== this.affectedCount();
	}
}

export const queueInvariants: readonly Invariant[] = [
	{
		name: "queue.noLostMessage",
		shows: "A message stays with the queue or a worker until it has taken effect.",
		version: 3,
		facts: MessageFates.facts,
		start: (cluster) => new LostMessages(cluster),
	},
	{
		name: "queue.noDuplicate",
		shows: "No message takes effect twice.",
		version: 3,
		facts: MessageFates.facts,
		start: (cluster) => new RepeatedEffects(cluster),
	},
];
