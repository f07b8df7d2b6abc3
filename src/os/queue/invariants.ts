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

	protected onFate(fate: Fate, message: TrackedMessage): string | null {
		this.#hasAppend = true;
		if (fate !== "lost") return null;
		this.#lostCount++;
		return describeLoss(message);
	}

	end(untilUs: number): string | null {
		this.fates.advanceTo(untilUs);
		const [unnoticed] = this.fates.listUnnoticedLosses();
		return this.takeViolation() ?? (unnoticed === undefined ? null : describeLoss(unnoticed));
	}

	undecided(): string | null {
		return this.#hasAppend ? null : "no message was appended";
	}

	affectedCount(): number {
		return this.#lostCount + this.fates.listUnnoticedLosses().length;
	}
}

const describeRepeat = ({ number, saving }: TrackedMessage): string =>
	`message ${number} had already taken effect, and ${saving?.worker ?? "a worker"} made it take effect again`;

class RepeatedEffects extends FateFold {
	readonly #repeated = new RecentMap<string, null>();
	#hasEffect = false;
	#repeatedCount = 0;

	override onFact(fact: Fact): string | null {
		this.#hasEffect ||= isFact(fact, workerStepped) && (fact.value.step === "saved" || fact.value.step === "skipped");
		return super.onFact(fact);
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
