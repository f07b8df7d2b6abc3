/**
 * The guarantees of the file system, checked with what clients receive and with the copies that really exist.
 *
 * Data may be lost in one case only: since all copies (or shards) of a block last existed at the same time, simulated
 * faults have destroyed more of them than its layout tolerates. Copies that the system itself removed or never wrote do
 * not count as destroyed.
 */
import type { ClusterView, Fact, Invariant, InvariantFold } from "../../core/node-api.ts";
import { type FactValue, isFact } from "../../shared/fact.ts";
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { ErasedStore, erasedStoreFacts } from "../store/erased-store.ts";
import {
	blockStated,
	changeBegun,
	changeEnded,
	copiesFound,
	copyHarmed,
	copyHeld,
	openingBegun,
	openingEnded,
} from "./fact-names.ts";
import { Copies, type CopyEvent } from "./invariants/copies.ts";
import { CrashLosses } from "./invariants/crash-losses.ts";
import { type Change, History } from "./invariants/history.ts";
import { parsePart, partName } from "./records.ts";

type SavedBlock = FactValue<typeof changeEnded>["blocks"][number];

interface TrackedBlock {
	readonly change: Change;
	readonly saved: SavedBlock;
	readonly shards: number;
	/** Number of copies that can be destroyed without loss. */
	spare: number;
	/** Number of copies destroyed since all of them existed at the same time. */
	destroyed: number;
	/** The loss was expected, because too many copies were destroyed. */
	isExcused: boolean;
	/** When the latest copy vanished, measured in facts. */
	shrankAt: number;
}

function shardsOf({ needed }: SavedBlock): number {
	return needed === 1 ? 1 : 9;
}

function describe({ saved, change, destroyed, spare }: TrackedBlock, what: string): string {
	const damage =
		destroyed === 0
			? "none of its copies was wiped or corrupted"
			: `only ${pluraliseUngrouped(destroyed, "copy was", "copies were")} destroyed and it tolerates ${spare}`;
	return `block ${saved.block} of ${change.path} is lost, although ${damage}: ${what}`;
}

const nothingSaved = "no file was saved";
const nothingOpened = "no file was opened";

/** A file is only lost if more copies were destroyed than its layout tolerates. */
function noneLost(cluster: ClusterView): InvariantFold {
	const history = new History();
	const copies = new Copies();
	const trackedBlocks = new Map<string, TrackedBlock>();
	const store = new ErasedStore(cluster);
	let isAnySaved = false;
	/** A file whose record was lost with the store. It is reported at the end, unless a block is lost before. */
	let namelessPath: string | undefined;
	const crashLosses = new CrashLosses(history);

	function findNameless(): void {
		if (namelessPath !== undefined || !store.isErased) return;
		const blocks = [...trackedBlocks.values()];
		namelessPath = blocks.find(({ change, isExcused }) => !isExcused && history.isLastAcknowledged(change))?.change
			.path;
	}

	/** For a copied block its copies, for a coded one its different shards. */
	function units(block: string, shards: number): number {
		if (shards === 1) return copies.good(partName(block, 0));
		let count = 0;
		for (let shard = 0; shard < shards; shard++) if (copies.good(partName(block, shard)) > 0) count++;
		return count;
	}

	function onSaved(change: Change, { blocks }: FactValue<typeof changeEnded>): void {
		for (const saved of blocks) {
			const shards = shardsOf(saved);
			const spare = units(saved.block, shards) - saved.needed;
			trackedBlocks.set(saved.block, { change, saved, shards, spare, destroyed: 0, isExcused: spare < 0, shrankAt: 0 });
		}
	}

	function onCopy({ kind, block, what, crashedAt }: CopyEvent): string | null {
		const tracked = trackedBlocks.get(block);
		if (tracked === undefined || tracked.isExcused) return null;
		const remaining = units(block, tracked.shards);
		if (kind === "held") {
			if (remaining >= tracked.saved.wanted) {
				tracked.destroyed = 0;
				tracked.spare = tracked.saved.wanted - tracked.saved.needed;
			}
			return null;
		}
		if (kind === "destroyed") tracked.destroyed++;
		tracked.shrankAt = Math.max(tracked.shrankAt, crashedAt ?? history.now);
		if (remaining >= tracked.saved.needed) return null;
		const cause = `${remaining} of ${tracked.saved.needed} needed parts ${remaining === 1 ? "is" : "are"} left after: ${what}`;
		const violation = judge(tracked, cause);
		if (violation === null && !tracked.isExcused && crashedAt !== undefined)
			crashLosses.add(block, { change: tracked.change, at: tracked.shrankAt, violation: describe(tracked, cause) });
		return violation;
	}

	function judge(tracked: TrackedBlock, what: string): string | null {
		if (tracked.isExcused) return null;
		tracked.isExcused = tracked.destroyed > tracked.spare;
		return tracked.isExcused || !history.counts(tracked.change) ? null : describe(tracked, what);
	}

	return {
		undecided: () => (isAnySaved ? null : nothingSaved),
		end() {
			if (namelessPath === undefined) return null;
			return `${namelessPath} is lost, because every server of the store lost its log, with the names of the files`;
		},
		onNodeEvent(event) {
			store.onNodeEvent(event);
			if (event.kind === "crashed") copies.onCrash(event.node, history.now);
			findNameless();
			return null;
		},
		onFact(fact: Fact): string | null {
			store.onFact(fact);
			findNameless();
			const answered = history.onFact(fact);
			if (isFact(fact, changeEnded) && answered !== null && "outcome" in answered && answered.outcome === "done") {
				isAnySaved = true;
				onSaved(answered, fact.value);
			}
			for (const event of copies.onFact(fact)) {
				const violation = onCopy(event);
				if (violation !== null) return violation;
			}
			const declared = declaredLost(fact);
			for (const block of declared) {
				const tracked = trackedBlocks.get(block);
				const violation = tracked === undefined ? null : judge(tracked, `${fact.node} reported it as lost`);
				if (violation !== null) return violation;
			}
			const provenLoss = crashLosses.takeProven(declared);
			return provenLoss;
		},
	};
}

function declaredLost(fact: Fact): readonly string[] {
	if (isFact(fact, openingEnded)) return fact.value.lost;
	if (!isFact(fact, blockStated)) return [];
	const health: FactValue<typeof blockStated> = fact.value;
	return "state" in health && health.state === "lost" ? [health.key] : [];
}

/**
 * A save is acknowledged only when enough copies are on synced drives: those needed, plus the guaranteed spare ones.
 */
function acknowledgedStands(): InvariantFold {
	const history = new History();
	const copies = new Copies();
	let isAnySaved = false;
	return {
		undecided: () => (isAnySaved ? null : nothingSaved),
		onFact(fact: Fact): string | null {
			const change = history.onFact(fact);
			copies.onFact(fact);
			if (!isFact(fact, changeEnded) || change === null) return null;
			const { outcome, blocks, spare } = fact.value;
			if (outcome !== "done") return null;
			isAnySaved = true;
			for (const { block, needed, wanted, copies: listed } of blocks) {
				const synced = listed.filter(([machine, part, copy]) => copies.wasEverSynced(machine, part, copy));
				const units = needed === 1 ? synced.length : new Set(synced.map(([, part]) => parsePart(part)?.shard)).size;
				const minimum = needed + Math.min(spare, wanted - needed);
				if (units < minimum)
					return `${change.path} was acknowledged with ${pluraliseUngrouped(units, "copy", "copies")} of block ${block} on synced drives, expected at least ${minimum}`;
			}
			return null;
		},
	};
}

/** A client that opens a file receives the bytes that were saved, or an error. */
function rightBytes(): InvariantFold {
	const history = new History();
	let isAnyOpened = false;
	return {
		undecided: () => (isAnyOpened ? null : nothingOpened),
		onFact(fact: Fact): string | null {
			const answered = history.onFact(fact);
			if (!isFact(fact, openingEnded) || answered === null) return null;
			const { outcome, id, checksum } = fact.value;
			const saved = outcome === "content" && id !== null ? history.changeOf(id) : undefined;
			isAnyOpened ||= saved !== undefined;
			if (saved === undefined || saved.checksum === checksum) return null;
			return `${fact.node} opened ${answered.path} and received wrong bytes`;
		},
	};
}

/** A name returns the file that was last saved under it. */
function namesHold(): InvariantFold {
	const history = new History();
	let isAnyOpened = false;
	return {
		undecided: () => (isAnyOpened ? null : nothingOpened),
		onFact(fact: Fact): string | null {
			const answered = history.onFact(fact);
			if (!isFact(fact, openingEnded) || answered === null) return null;
			const { outcome, id } = fact.value;
			if (outcome !== "content" && outcome !== "notFound") return null;
			isAnyOpened = true;
			if (history.mayBeSeen(answered.path, id, answered.called)) return null;
			return `${fact.node} opened ${answered.path} and received ${id === null ? "no file" : `the older file ${id}`}, although a newer one was saved before`;
		},
	};
}

const clientFacts = [changeBegun, changeEnded, openingBegun, openingEnded];
const copyFacts = [copyHeld, copiesFound, copyHarmed];

export const filesInvariants: readonly Invariant[] = [
	{
		name: "files.noneLost",
		shows: "Every acknowledged file can be read, unless more of its copies were destroyed than its layout tolerates.",
		version: 2,
		facts: [...clientFacts, ...copyFacts, blockStated, ...erasedStoreFacts],
		start: noneLost,
	},
	{
		name: "files.acknowledgedStands",
		shows: "A save is acknowledged only when enough copies are on synced drives: at least one more than needed.",
		facts: [...clientFacts, ...copyFacts],
		start: acknowledgedStands,
	},
	{
		name: "files.rightBytes",
		shows: "A client that opens a file receives exactly the saved bytes, or an error.",
		facts: clientFacts,
		start: rightBytes,
	},
	{
		name: "files.namesHold",
		shows: "Each name returns the file that was last saved under it.",
		facts: clientFacts,
		start: namesHold,
	},
];
