/**
 * A record can survive a crash although its fact, which waits for the sync, is never published. This gives an
 * invariant those facts. If the crash has undone any unsynced write, the log does not tell which, so none counts. Pure.
 */
import type { DiskEvent, Fact, InvariantFold, NodeEvent, PlainValue } from "../../../core/node-api.ts";
import { decode } from "../../../shared/codec.ts";
import { erasesJournal } from "./erasure.ts";

type Stated = Omit<Fact, "atUs">;

export interface JournalFacts {
	readonly folder: string;
	/** The fact that the node publishes for this record, if the invariant reads it. */
	factOf(node: string, record: PlainValue): Stated | null;
	/** The same for a published fact and the result of `factOf`. */
	idOf(fact: Stated): string;
}

interface Waiting {
	readonly fact: Stated;
	readonly id: string;
	isSynced: boolean;
}

/** For a fold without `onFaults` and `onDiskEvent` that reports nothing but violations and their count. */
export class WithUnpublishedFacts implements InvariantFold {
	readonly #fold: InvariantFold;
	readonly #journal: JournalFacts;
	#waiting: Waiting[] = [];
	/** Only the event after a crash tells whether it has undone a write. */
	#crash: NodeEvent | null = null;
	#violation: string | null = null;

	constructor(fold: InvariantFold, journal: JournalFacts) {
		this.#fold = fold;
		this.#journal = journal;
	}

	onFact(fact: Fact): string | null {
		const earlier = this.#takeViolation();
		const id = this.#journal.idOf(fact);
		const position = this.#waiting.findIndex((waiting) => waiting.id === id);
		if (position >= 0) this.#waiting.splice(position, 1);
		const violation = this.#fold.onFact(fact);
		return earlier ?? violation;
	}

	onNodeEvent(event: NodeEvent): string | null {
		const earlier = this.#takeViolation();
		if (event.kind === "crashed") this.#crash = event;
		if (erasesJournal(event)) this.#waiting = this.#waiting.filter(({ fact }) => fact.node !== event.node);
		const violation = this.#fold.onNodeEvent?.(event) ?? null;
		return earlier ?? violation;
	}

	onDiskEvent(event: DiskEvent): string | null {
		const { node } = event;
		if (event.kind === "lost") this.#waiting = this.#waiting.filter((own) => own.fact.node !== node || own.isSynced);
		const violation = this.#takeViolation();
		if (event.kind === "synced" && event.drive === 0)
			for (const waiting of this.#waiting) waiting.isSynced ||= waiting.fact.node === node;
		if (event.kind === "written" && event.operation === "append" && event.path.startsWith(`${this.#journal.folder}/`))
			this.#await(this.#journal.factOf(node, decode(event.record)));
		return violation;
	}

	#await(fact: Stated | null): void {
		if (fact !== null) this.#waiting.push({ fact, id: this.#journal.idOf(fact), isSynced: false });
	}

	#settleCrash(): void {
		if (this.#crash === null) return;
		const { node, atUs } = this.#crash;
		this.#crash = null;
		for (const { fact } of this.#waiting.filter((own) => own.fact.node === node)) {
			const violation = this.#fold.onFact({ ...fact, atUs });
			this.#violation ??= violation;
		}
		this.#waiting = this.#waiting.filter(({ fact }) => fact.node !== node);
	}

	#takeViolation(): string | null {
		this.#settleCrash();
		const violation = this.#violation;
		this.#violation = null;
		return violation;
	}

	/** Keeps a violation for the next event too, because a run can continue past its end. */
	end(untilUs: number): string | null {
		this.#settleCrash();
		return this.#violation ?? this.#fold.end?.(untilUs) ?? null;
	}

	undecided(): string | null {
		return this.#fold.undecided?.() ?? null;
	}

	affectedCount(): number {
		return this.#fold.affectedCount?.() ?? 0;
	}
}
