/** The view model of look-aside caches: their counts, and their copies beside the database's versions. Pure. */
import type { FactValue } from "../../../shared/fact.ts";
import { queryEntriesMax } from "../../../shared/projection/latest-facts.ts";
import {
	listMembers,
	type Member,
	selectFacts,
	selectMemoryFacts,
	type TypedEntry,
} from "../../../shared/view/members.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { cacheService, cacheUsed, firstVersion, itemWritten, listedItemsMax } from "../fact-names.ts";

export const cacheFacts = [cacheUsed, itemWritten];

type Usage = FactValue<typeof cacheUsed>;

export interface ItemRow {
	readonly item: string;
	/** Null if the cache has none, or it has expired. */
	readonly copy: { readonly version: number; readonly leftUs: number } | null;
	/** The highest version that the database has confirmed to a web server with a cache. Null if it is not known. */
	readonly databaseVersion: number | null;
	readonly isStale: boolean;
}

export interface CacheContents extends Omit<Usage, "listed"> {
	readonly eventIndex: number;
	/** Its copies, and the item of its last request. Empty for a cache with too many items to list. */
	readonly rows: readonly ItemRow[];
}

export interface CacheModel extends Member {
	/** Null while the cache is not running. */
	readonly contents: CacheContents | null;
}

export function readCaches(props: CaptionProps): readonly CacheModel[] {
	const usages = selectMemoryFacts(props, cacheUsed);
	return listMembers(props, cacheService).map((member) => {
		const usage = usages.find(({ node }) => node === member.node);
		if (usage === undefined) return { ...member, contents: null };
		const { value, index: eventIndex, atUs } = usage;
		if (value.size > listedItemsMax) return { ...member, contents: { ...value, eventIndex, rows: [] } };
		const rows = listRows(props, value, Math.max(0, props.atUs - atUs));
		const size = rows.filter(({ copy }) => copy !== null).length;
		return { ...member, contents: { ...value, size, eventIndex, rows } };
	});
}

/** The write with the highest version that the database has confirmed. */
export function findLastWrite(props: CaptionProps, item: string): TypedEntry<typeof itemWritten> | undefined {
	const writes = selectFacts(props, itemWritten).filter(({ value }) => value.key === item);
	return writes.sort((a, b) => a.value.version - b.value.version).at(-1);
}

/** @param ageUs the time since the cache published `usage` */
function listRows(props: CaptionProps, usage: Usage, ageUs: number): readonly ItemRow[] {
	const items = new Set(usage.listed.map(({ item }) => item));
	if (usage.item !== null) items.add(usage.item);
	// In a long run with many items, the oldest writes are left out.
	const hasAllWrites = props.facts.length < queryEntriesMax;
	const rows = [...items].map((item): ItemRow => {
		const listed = usage.listed.find((entry) => entry.item === item && entry.leftUs > ageUs);
		const copy = listed === undefined ? null : { version: listed.version, leftUs: listed.leftUs - ageUs };
		const written = findLastWrite(props, item)?.value.version;
		// A reader can store a version before its writer has the confirmation.
		const highest = Math.max(copy?.version ?? firstVersion, written ?? firstVersion);
		const databaseVersion = hasAllWrites || written !== undefined ? highest : null;
		return { item, copy, databaseVersion, isStale: copy !== null && copy.version < highest };
	});
	// item-9 comes before item-10.
	return rows.sort((a, b) => a.item.length - b.item.length || (a.item < b.item ? -1 : 1));
}

export const countStale = ({ rows }: CacheContents): number => rows.filter(({ isStale }) => isStale).length;
