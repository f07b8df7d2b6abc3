/** UI strings for the file system view. */

import { pluralise } from "../../../shared/plural.ts";
import { formatThousands } from "../../../shared/units.ts";
import type { BlockHealth } from "../fact-names.ts";

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const filesCaptionStrings = {
	replicas: (count: number) => pluralise(count, "replica"),
	copying: (count: number) => `copies ${pluralise(count, "replica")}`,
	corrupted: (count: number) => `${formatThousands(count)} corrupted`,
	wiped: "lost all data",
} as const;

type NamedBlock = { readonly path: string; readonly number: number };
type Noun = readonly [one: string, many: string];

export const filesShelfStrings = {
	noun: (isCoded: boolean): Noun => (isCoded ? ["shard", "shards"] : ["copy", "copies"]),
	row: (number: number, isCoded: boolean) => `${isCoded ? "block" : "copy"} ${number}`,
	noFile: "No file is saved yet",
	title(paths: readonly string[], { count, shownCount }: { readonly count: number; readonly shownCount: number }) {
		const files = paths.length === 1 ? paths.join() : pluralise(paths.length, "file");
		if (count > shownCount) return `${files}: ${shownCount} of ${pluralise(count, "block")}`;
		return count === 1 ? files : `${files} in ${pluralise(count, "block")}`;
	},
	inReach: ({ count, wantedCount }: { readonly count: number; readonly wantedCount: number }, noun: Noun) => [
		`${count} of ${pluralise(wantedCount, ...noun)} in reach`,
		`${count} of ${wantedCount} in reach`,
		`${count} of ${wantedCount}`,
	],
	shard: (block: number, shard: number) => `${block}${"abcdefghi".charAt(shard)}`,
	held: ({ isWhole, isCoded }: { readonly isWhole: boolean; readonly isCoded: boolean }) =>
		`${isCoded ? "shard" : "copy"} of ${isWhole ? "the file" : "a block"}`,
	partOf: (path: string) => `block of ${path}`,
	states: {
		new: "new copy",
		pending: "being copied",
		bad: "corrupted",
		unreachable: "out of reach",
		missing: "lost copy",
	},
	part: (number: string, { path, isCoded }: { readonly path: string; readonly isCoded: boolean }) =>
		`${isCoded ? "shard" : "block"} ${number} of ${path}`,
	describe(subject: string, place?: { readonly name: string; readonly drive: number | undefined }, state?: string) {
		const drive = place?.drive === undefined ? "" : `, drive ${place.drive}`;
		return `${subject}${place ? ` on ${place.name}` : ""}${drive}${state ? ` (${state})` : ""}`;
	},
	directoryRow: (number: number) => `block ${number} is on`,
	holder: "node that has a copy",
	listed: ({ path, number }: NamedBlock, name: string) => `${name} has a copy of block ${number} of ${path}`,
	lost: "lost",
	copied: "copied",
	beingCopied: (count: number) => `${pluralise(count, "block is", "blocks are")} being copied again`,
	transfer: ({ path, number }: NamedBlock, { from, to }: { readonly from: string; readonly to: string }) =>
		`${to} copies block ${number} of ${path} from ${from}`,
} as const;

export const filesDetailStrings = {
	drive: (index: number) => `Drive ${index}`,
	failed: "failed",
	usage: ({ count, usedRatio }: { readonly count: number; readonly usedRatio: number }) =>
		`${pluralise(count, "replica")}, ${Math.round(usedRatio * 100)}% full`,
	block: ({ path, number }: NamedBlock) => `${path}, block ${number}`,
	health: ({ state, standing, wanted, why }: BlockHealth) =>
		[state === "lost" ? "lost" : `knows of ${standing} of ${pluralise(wanted, "replica")}`, ...why].join("; "),
} as const;
