/** Finds whom an item of a library belongs to. A session or lab has a record, and a draft is in its owner's folder. */
import { type OwnerRecord, OwnerRecords } from "../lab-service/library/owner-records.ts";

const recordedItems = [
	["sessions", /^([^/]+)\.quorate$/i],
	["trash", /^\.trash\/([^/]+)\.quorate$/i],
	["labs", /^labs\/([^/]+)$/],
	["trashed-labs", /^\.trash\/labs\/([^/]+)$/],
] as const;

function locateRecord(
	library: string,
	item: string,
): { readonly records: OwnerRecords; readonly name: string } | undefined {
	for (const [kind, pattern] of recordedItems) {
		const name = pattern.exec(item)?.[1];
		if (name !== undefined) return { records: new OwnerRecords(library, kind), name };
	}
	return undefined;
}

export function readOwnerRecord(library: string, item: string): OwnerRecord | null {
	const place = locateRecord(library, item);
	return place?.records.read(place.name) ?? null;
}

/** Does nothing for an item that cannot have a record. */
export function writeOwnerRecord(library: string, item: string, record: OwnerRecord | null): void {
	const place = locateRecord(library, item);
	place?.records.write(place.name, record);
}

export const draftOwnerOf = (item: string): string | undefined => /^\.drafts\/([^/]+)\//.exec(item)?.[1];

/** Undefined for a shared item. */
export const ownerOf = (library: string, item: string): string | undefined =>
	readOwnerRecord(library, item)?.owner ?? draftOwnerOf(item);
