/** How old a version from the cache can be. Only hits are judged: a miss is answered by the database. Pure. */
import type { ClusterView, DiskEvent, Fact, Invariant, InvariantFold, NodeEvent } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { formatDurationUs } from "../../shared/units.ts";
import { CommittedChanges } from "../database/committed-changes.ts";
import { Layout } from "../database/config.ts";
import { readCacheConfig } from "./config.ts";
import { cacheService, cacheUsed, firstVersion, isItemName, itemWritten } from "./fact-names.ts";

interface Write {
	readonly version: number;
	readonly atUs: number;
}

interface Hit extends Write {
	readonly cache: string;
	readonly item: string;
}

function hitOf(fact: Fact): Hit | null {
	if (!isFact(fact, cacheUsed)) return null;
	const { did, item, version } = fact.value;
	return did === "hit" && item !== null && version !== null
		? { cache: fact.node, item, version, atUs: fact.atUs }
		: null;
}

/** Of an item's further writes, every second one is forgotten, which can only understate a hit's staleness. */
const writesMax = 64;

/** The writes that web servers have reported. */
class ReportedWrites {
	/** By item, with ascending versions. */
	readonly #writes = new Map<string, Write[]>();

	add(item: string, write: Write): void {
		const writes = this.#writes.get(item) ?? [];
		if (write.version <= (writes.at(-1)?.version ?? 0)) return;
		const kept = writes.length < writesMax ? writes : writes.filter((_, index) => index % 2 === 0);
		this.#writes.set(item, [...kept, write]);
	}

	firstAfter({ item, version }: Hit): Write | undefined {
		return this.#writes.get(item)?.find((write) => write.version > version);
	}
}

abstract class StaleHits implements InvariantFold {
	#hasHit = false;
	#staleCount = 0;

	/** @returns the write that makes the hit a violation */
	protected abstract judge(hit: Hit): Write | undefined;

	onFact(fact: Fact): string | null {
		const hit = hitOf(fact);
		if (hit === null) return null;
		this.#hasHit = true;
		const newer = this.judge(hit);
		if (newer === undefined) return null;
		this.#staleCount++;
		const age = formatDurationUs(hit.atUs - newer.atUs);
		return `${hit.cache} returned version ${hit.version} of ${hit.item}, ${age} after version ${newer.version} was written`;
	}

	undecided(): string | null {
		return this.#hasHit ? null : "no cache has had a hit";
	}

	affectedCount(): number {
		return this.#staleCount;
	}
}

/** A write is complete when its web server has finished it, so this is about what visitors were told. */
class FreshReads extends StaleHits {
	readonly #complete = new ReportedWrites();

	override onFact(fact: Fact): string | null {
		if (isFact(fact, itemWritten) && fact.value.step !== "saved")
			this.#complete.add(fact.value.key, { version: fact.value.version, atUs: fact.atUs });
		return super.onFact(fact);
	}

	protected judge(hit: Hit): Write | undefined {
		return this.#complete.firstAfter(hit);
	}
}

/** A copy is stale from the commit of a newer version, for as long as the database holds that. */
class BoundedStaleness extends StaleHits {
	readonly #limitsUs: ReadonlyMap<string, number>;
	readonly #changes: CommittedChanges;

	constructor(cluster: ClusterView) {
		super();
		const limits = cluster.nodesWith(cacheService).map(({ name, config }) => {
			const { staleLimitUs, ttlUs } = readCacheConfig(config);
			return [name, staleLimitUs ?? ttlUs] as const;
		});
		this.#limitsUs = new Map(limits);
		this.#changes = new CommittedChanges(new Layout(cluster), { isCounter: isItemName, firstCount: firstVersion });
	}

	override onFact(fact: Fact): string | null {
		this.#changes.onFact(fact);
		return super.onFact(fact);
	}

	onNodeEvent(event: NodeEvent): null {
		this.#changes.onNodeEvent(event);
		return null;
	}

	onDiskEvent(event: DiskEvent): null {
		this.#changes.onDiskEvent(event);
		return null;
	}

	protected judge(hit: Hit): Write | undefined {
		const isTooOld = (write: Write | undefined): boolean =>
			write !== undefined && hit.atUs - write.atUs > (this.#limitsUs.get(hit.cache) ?? 0);
		const { entries } = this.#changes;
		const change = this.#changes.heldOf(hit.item).find((held) => held.count > hit.version && entries.hasCopy(held));
		const newer = change && { version: change.count, atUs: change.committedUs ?? hit.atUs };
		return isTooOld(newer) ? newer : undefined;
	}
}

export const cacheInvariants: readonly Invariant[] = [
	{
		name: "cache.freshReads",
		shows: "Once a write is complete, no cache returns an older version.",
		facts: [cacheUsed, itemWritten],
		start: () => new FreshReads(),
	},
	{
		name: "cache.boundedStaleness",
		shows: "No cache returns a version that has been stale for longer than its limit.",
		version: 3,
		facts: [cacheUsed, itemWritten, ...CommittedChanges.facts],
		start: (cluster) => new BoundedStaleness(cluster),
	},
];
