/**
 * Updates about members, piggybacked on messages that are sent anyway. Pure.
 *
 * @source SWIM (2002), section 4.1 (infection-style dissemination): each update is sent at most lambda log n
 * times, those sent least often first
 */

import type { PlainValue } from "../../shared/codec.ts";
import type { BodyShape } from "../../shared/plan/body-shape.ts";
import type { Opinion } from "./fact-names.ts";
import { logOf } from "./formulas.ts";
import { memberStates } from "./opinions.ts";

export interface Update extends Opinion {
	/** Position in the group. */
	readonly member: number;
}

interface QueuedUpdate {
	readonly update: Update;
	sent: number;
}

export function sendsFor(lambda: number, members: number): number {
	return lambda * logOf(members);
}

export class Dissemination {
	readonly #sendsMax: number;
	readonly #perMessage: number;
	/** One update for each member: a newer one replaces it. */
	readonly #queue = new Map<number, QueuedUpdate>();

	constructor({ sendsMax, perMessage }: { readonly sendsMax: number; readonly perMessage: number }) {
		this.#sendsMax = sendsMax;
		this.#perMessage = perMessage;
	}

	add(update: Update): void {
		// Removed first, so that of those sent equally often the newest is last.
		this.#queue.delete(update.member);
		this.#queue.set(update.member, { update, sent: 0 });
	}

	/** The updates for one message; they count as sent. */
	take(): readonly Update[] {
		const chosen = [...this.#queue.values()].sort((a, b) => a.sent - b.sent).slice(0, this.#perMessage);
		for (const queued of chosen) if (++queued.sent >= this.#sendsMax) this.#queue.delete(queued.update.member);
		return chosen.map(({ update }) => update);
	}

	get size(): number {
		return this.#queue.size;
	}
}

export function encodeUpdates(updates: readonly Update[]): PlainValue {
	return updates.map(({ member, state, life, incarnation }) => [
		member,
		memberStates.indexOf(state),
		life,
		incarnation,
	]);
}

/** The meaning of the items in an update. */
export const updatesShape = {
	each: { parts: ["member", { name: "state", words: memberStates }, "life", "incarnation"] },
} satisfies BodyShape;

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

/** Leaves out everything that is not a valid update about a member. */
export function decodeUpdates(value: unknown, members: number): readonly Update[] {
	if (!Array.isArray(value)) return [];
	return value.slice(0, members).flatMap((item): Update[] => {
		if (!Array.isArray(item)) return [];
		const [member, state, life, incarnation] = item as unknown[];
		const word = isCount(state) ? memberStates[state] : undefined;
		if (!isCount(member) || member >= members || word === undefined || !isCount(life) || !isCount(incarnation))
			return [];
		return [{ member, state: word, life, incarnation }];
	});
}
