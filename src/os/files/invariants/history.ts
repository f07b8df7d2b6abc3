/**
 * The requests and answers of clients for each path, in the order of the log. They show which contents a path can have
 * at a time, and whether a file is still the current one. Pure.
 */
import type { Fact } from "../../../core/node-api.ts";
import { type FactValue, isFact } from "../../../shared/fact.ts";
import { changeBegun, changeEnded, openingBegun, openingEnded } from "../fact-names.ts";

export interface Change {
	readonly path: string;
	/** Null: a removal. */
	readonly id: string | null;
	readonly checksum: number;
	/** Measured in facts. */
	readonly called: number;
	/** Infinity: no answer yet. */
	ended: number;
	outcome: FactValue<typeof changeEnded>["outcome"] | "pending";
}

export interface Opening {
	readonly path: string;
	readonly called: number;
}

export class History {
	readonly #changes = new Map<string, Change>();
	readonly #byPath = new Map<string, Change[]>();
	readonly #byId = new Map<string, Change>();
	readonly #openings = new Map<string, Opening>();
	#count = 0;

	/** The present time, measured in facts. */
	get now(): number {
		return this.#count;
	}

	changeOf(id: string): Change | undefined {
		return this.#byId.get(id);
	}

	/** Call it with every fact; it also counts those of other programs. @returns the request that was answered */
	onFact(fact: Fact): Change | Opening | null {
		const { node } = fact;
		this.#count++;
		if (isFact(fact, changeBegun)) return this.#begin(node, fact.value);
		if (isFact(fact, openingBegun)) {
			const { call, path } = fact.value;
			this.#openings.set(`${node} ${call}`, { path, called: this.#count });
		} else if (isFact(fact, openingEnded)) {
			const place = `${node} ${fact.value.call}`;
			const opening = this.#openings.get(place) ?? null;
			this.#openings.delete(place);
			return opening;
		} else if (isFact(fact, changeEnded)) {
			const { call, outcome } = fact.value;
			const change = this.#changes.get(`${node} ${call}`);
			if (change === undefined) return null;
			change.ended = this.#count;
			change.outcome = outcome;
			return change;
		}
		return null;
	}

	/** Whether no later request can have replaced it by this time. */
	counts(change: Change, at = this.#count): boolean {
		if (change.outcome !== "done") return false;
		return this.#on(change.path).every(
			(other) => other === change || other.outcome === "not" || other.ended < change.called || other.called > at,
		);
	}

	/** Whether the path must still have a file: this one, or that of a later save without an acknowledgement. */
	isLastAcknowledged(change: Change): boolean {
		const isUnconfirmedSave = ({ id, outcome }: Change): boolean => id !== null && outcome !== "done";
		return this.#on(change.path).every(
			(other) => other === change || other.outcome === "not" || other.ended < change.called || isUnconfirmedSave(other),
		);
	}

	/** Whether a client that sent its request at `called` can see this content (null: no file). */
	mayBeSeen(path: string, id: string | null, called: number): boolean {
		const isOver = (since: number): boolean =>
			this.#on(path).some((later) => later.outcome === "done" && since < later.called && later.ended < called);
		const candidates = this.#on(path).filter((change) => change.id === id && change.outcome !== "not");
		return candidates.some(({ ended }) => !isOver(ended)) || (id === null && !isOver(0));
	}

	#on(path: string): readonly Change[] {
		return this.#byPath.get(path) ?? [];
	}

	#begin(node: string, { call, path, id, checksum }: FactValue<typeof changeBegun>): null {
		const change: Change = {
			path,
			id,
			checksum,
			called: this.#count,
			ended: Number.POSITIVE_INFINITY,
			outcome: "pending",
		};
		this.#changes.set(`${node} ${call}`, change);
		this.#byPath.set(path, [...this.#on(path), change]);
		if (id !== null) this.#byId.set(id, change);
		return null;
	}
}
