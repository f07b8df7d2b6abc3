/**
 * The copies that really exist, according to the facts of block servers and of simulated faults. No program of the file
 * system knows all of them. Pure.
 */
import type { Fact } from "../../../core/node-api.ts";
import { replicaLossTexts } from "../../../shared/events/recorded-texts.ts";
import { type FactValue, isFact } from "../../../shared/fact.ts";
import { copiesFound, copyHarmed, copyHeld } from "../fact-names.ts";
import { parsePart } from "../records.ts";

export interface CopyEvent {
	readonly kind: "held" | "destroyed" | "dropped";
	readonly block: string;
	readonly shard: number;
	readonly what: string;
	/** For a copy that vanished in a crash and was missed only later: the time of that crash. */
	readonly crashedAt?: number;
}

interface Copy {
	readonly part: string;
	readonly copy: number;
	readonly drive: number;
	/** The time of a crash that this copy is not known to have survived. */
	crashedAt?: number | undefined;
}

function copyKey(node: string, part: string, copy: number): string {
	return `${node} ${part}@${copy}`;
}

export class Copies {
	/** Good copies, by node. */
	readonly #good = new Map<string, Map<string, Copy>>();
	/** Every copy that was ever on a synced drive. */
	readonly #ever = new Set<string>();
	/** Number of good copies of each part. */
	readonly #counts = new Map<string, number>();

	wasEverSynced(node: string, part: string, copy: number): boolean {
		return this.#ever.has(copyKey(node, part, copy));
	}

	good(part: string): number {
		return this.#counts.get(part) ?? 0;
	}

	onCrash(node: string, at: number): void {
		for (const copy of this.#at(node).values()) copy.crashedAt ??= at;
	}

	/** @returns the resulting events, in order */
	onFact(fact: Fact): readonly CopyEvent[] {
		const { node } = fact;
		if (isFact(fact, copiesFound)) return this.#onInventory(node, fact.value);
		if (isFact(fact, copyHarmed)) {
			const { key, copy } = fact.value;
			return this.#leave(node, key, copy, "destroyed", `${key} at ${node} was corrupted`);
		}
		if (!isFact(fact, copyHeld)) return [];
		const value: FactValue<typeof copyHeld> = fact.value;
		if (!("gone" in value))
			return this.#enter(node, { part: value.key, copy: value.copy, drive: value.drive }, value.isSynced);
		const kind = value.wasHarmed ? "destroyed" : "dropped";
		const known = this.#at(node).get(copyKey(node, value.key, value.copy));
		if (known !== undefined && value.why === replicaLossTexts.unwanted) known.crashedAt = undefined;
		return this.#leave(node, value.key, value.copy, kind, `${value.key} at ${node}: ${value.why}`);
	}

	#at(node: string): Map<string, Copy> {
		const known = this.#good.get(node) ?? new Map<string, Copy>();
		this.#good.set(node, known);
		return known;
	}

	#enter(node: string, copy: Copy, isSynced: boolean): readonly CopyEvent[] {
		const key = copyKey(node, copy.part, copy.copy);
		if (isSynced) this.#ever.add(key);
		this.#at(node).set(key, copy);
		this.#counts.set(copy.part, this.good(copy.part) + 1);
		return this.#event(copy.part, "held", "");
	}

	#leave(node: string, part: string, copy: number, kind: "destroyed" | "dropped", what: string): readonly CopyEvent[] {
		const crashedAt = this.#at(node).get(copyKey(node, part, copy))?.crashedAt;
		if (!this.#at(node).delete(copyKey(node, part, copy))) return [];
		this.#counts.set(part, this.good(part) - 1);
		const events = this.#event(part, kind, what);
		return kind === "dropped" && crashedAt !== undefined ? events.map((event) => ({ ...event, crashedAt })) : events;
	}

	/**
	 * Copies that a node does not find after its start are lost; this counts as destroyed only if the drive was emptied.
	 * A copy that it finds and never reported was on disk just before the crash.
	 */
	#onInventory(node: string, { wiped, copies }: FactValue<typeof copiesFound>): readonly CopyEvent[] {
		const found = new Set(copies.map(([part, copy]) => copyKey(node, part, copy)));
		// An inventory lists descriptions. Without a sync, the data of a listed copy can still be missing.
		for (const [key, copy] of this.#at(node)) if (found.has(key) && this.#ever.has(key)) copy.crashedAt = undefined;
		const lost = [...this.#at(node)].flatMap(([key, { part, copy, drive }]) => {
			if (found.has(key)) return [];
			const isWiped = wiped[drive] === true;
			const what = `${part} at ${node}: ${isWiped ? "the drive was emptied or replaced" : "it was missing after a restart"}`;
			return this.#leave(node, part, copy, isWiped ? "destroyed" : "dropped", what);
		});
		const unreported = copies.filter(
			([part, copy]) => !this.#at(node).has(copyKey(node, part, copy)) && !this.wasEverSynced(node, part, copy),
		);
		return [...unreported.flatMap(([part, copy, drive]) => this.#enter(node, { part, copy, drive }, true)), ...lost];
	}

	#event(part: string, kind: CopyEvent["kind"], what: string): readonly CopyEvent[] {
		const address = parsePart(part);
		return address === null ? [] : [{ kind, block: address.block, shard: address.shard, what }];
	}
}
