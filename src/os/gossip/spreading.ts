/**
 * How a rumour spreads, from the view of one member. In every round it can call another member, and one or both tell
 * what they know. Pure.
 *
 * @source Demers and others, Epidemic Algorithms for Replicated Database Maintenance (PODC 1987), section 1.3:
 * anti-entropy by push, pull and push-pull; section 1.4: rumour mongering with feedback and a counter
 */
export const gossipModes = ["push", "pull", "push-pull"] as const;
export type GossipMode = (typeof gossipModes)[number];

/**
 * - `rumour`: sends the rumour.
 * - `question`: asks for the rumour.
 * - `news`, `known`: answers to a rumour. The member did not know it when this round began, or did.
 */
export const gossipKinds = ["rumour", "question", "news", "known"] as const;
export type GossipKind = (typeof gossipKinds)[number];

export interface SpreaderOptions {
	readonly mode: GossipMode;
	/** A member stops after this many calls in a row to members that already knew the rumour; 0: it never stops. */
	readonly interest: number;
}

export class Spreader {
	readonly #mode: GossipMode;
	readonly #interest: number;
	#knows = false;
	/**
	 * Whether it knew the rumour when the present round began. What it learns in a round, it forwards in the next one.
	 */
	#knewBefore = false;
	/** Number of calls in a row to members that already knew the rumour. */
	#uselessCalls = 0;

	constructor({ mode, interest }: SpreaderOptions) {
		this.#mode = mode;
		this.#interest = interest;
	}

	get knows(): boolean {
		return this.#knows;
	}

	get isInterested(): boolean {
		return this.#knows && (this.#interest === 0 || this.#uselessCalls < this.#interest);
	}

	learn(): void {
		this.#knows = true;
	}

	/** Starts a round. @returns what to send to a random member, or null for nothing */
	call(): GossipKind | null {
		this.#knewBefore = this.#knows;
		if (this.isInterested && this.#mode !== "pull") return "rumour";
		return !this.#knows && this.#mode !== "push" ? "question" : null;
	}

	/** @returns the answer, or null for nothing */
	receive(kind: GossipKind): GossipKind | null {
		switch (kind) {
			case "question":
				return this.#knewBefore && this.isInterested ? "rumour" : null;
			case "rumour":
				this.learn();
				if (this.#interest === 0) return null;
				return this.#knewBefore ? "known" : "news";
			case "news":
				this.#uselessCalls = 0;
				return null;
			case "known":
				this.#uselessCalls++;
				return null;
		}
	}
}
