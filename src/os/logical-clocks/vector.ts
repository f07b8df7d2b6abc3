/**
 * Vector clocks: one number for each member. They show for any two events whether one is a cause of the other or both
 * are concurrent. Each message must contain all numbers. Pure.
 *
 * @source Fidge, Timestamps in Message-Passing Systems That Preserve the Partial Ordering (1988); Mattern, Virtual Time
 * and Global States of Distributed Systems (1989)
 */
import { required } from "../../shared/errors.ts";

export type Vector = readonly number[];

export type CausalOrder = "before" | "after" | "same" | "concurrent";

function entryOf(vector: Vector, member: number): number {
	return required(vector[member], "the member's vector entry");
}

/** a = b, or a is a cause of b. */
function isAtMost(a: Vector, b: Vector): boolean {
	return a.every((count, member) => count <= entryOf(b, member));
}

/** The relation of `a` to `b`. */
export function causalOrder(a: Vector, b: Vector): CausalOrder {
	const isBefore = isAtMost(a, b);
	const isAfter = isAtMost(b, a);
	if (isBefore && isAfter) return "same";
	if (isBefore) return "before";
	return isAfter ? "after" : "concurrent";
}

export class VectorClock {
	readonly #me: number;
	readonly #counts: number[];

	/** @param from first value of the own number */
	constructor({ me, members, from = 0 }: { readonly me: number; readonly members: number; readonly from?: number }) {
		this.#me = me;
		this.#counts = Array.from({ length: members }, (_, member) => (member === me ? from : 0));
	}

	get value(): Vector {
		return [...this.#counts];
	}

	/** An own event. @returns its vector */
	tick(): Vector {
		this.#counts[this.#me] = entryOf(this.#counts, this.#me) + 1;
		return this.value;
	}

	/** This member has now seen everything that the sender had seen. */
	merge(other: Vector): void {
		for (const [member, count] of this.#counts.entries())
			this.#counts[member] = Math.max(count, entryOf(other, member));
	}
}
