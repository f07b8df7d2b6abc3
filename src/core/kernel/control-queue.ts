/**
 * Queue of boots, drive wear-outs and commands, ordered by (atUs, rank, insertion order). The kernel advances the nodes in windows
 * of simulation time, and ends a window at this queue's next entry, so each entry applies at its exact time.
 */
import { assert } from "../../shared/errors.ts";
import type { CommandOrigin } from "../../shared/event-schema.ts";

/** A boot is skipped if its `bootToken` differs from the node's current one, which means that a later crash or restart superseded it. */
export type ControlEntry =
	| { readonly kind: "boot"; readonly atUs: number; readonly node: number; readonly bootToken: number }
	| { readonly kind: "wear"; readonly atUs: number; readonly node: number; readonly drive: number }
	| { readonly kind: "command"; readonly atUs: number; readonly line: string; readonly origin: CommandOrigin };

/** Order at equal times: boots, drive wear-outs, scenario commands, user commands. */
function rankOf(entry: ControlEntry): number {
	if (entry.kind === "boot") return 0;
	if (entry.kind === "wear") return 1;
	return entry.origin === "lab" ? 2 : 3;
}

export class ControlQueue {
	/** Sorted. Linear insertion suffices, because commands are few. */
	readonly #entries: ControlEntry[] = [];
	#head = 0;

	get nextUs(): number {
		return this.#entries[this.#head]?.atUs ?? Number.POSITIVE_INFINITY;
	}

	add(entry: ControlEntry): void {
		let index = this.#entries.length;
		while (index > this.#head && this.#isAfter(this.#entries[index - 1] as ControlEntry, entry)) index--;
		this.#entries.splice(index, 0, entry);
	}

	/** Removes the earliest entry. The queue must not be empty. */
	take(): ControlEntry {
		const entry = this.#entries[this.#head];
		assert(entry !== undefined, "the control queue is not empty");
		this.#head++;
		return entry;
	}

	#isAfter(a: ControlEntry, b: ControlEntry): boolean {
		return a.atUs !== b.atUs ? a.atUs > b.atUs : rankOf(a) > rankOf(b);
	}
}
