/** Reads the records of all blocks from the store, page by page. */
import type { Task } from "../../../core/node-api.ts";
import type { StoreClient } from "../../database/store-client.ts";
import type { Versioned } from "../../store/contract.ts";
import { afterPrefix, type BlockRecord, keys } from "../records.ts";
import type { ScannedBlock } from "./repair-planner.ts";

/** Maximum number of records in one answer of the store. */
export const pageMax = 300;

/** @returns all blocks including the first page, or null if the store did not answer */
export function* readRemainingBlocks(
	store: StoreClient,
	firstPage: readonly Versioned[],
): Task<readonly ScannedBlock[] | null> {
	const blocks = [...firstPage];
	for (let page = firstPage; page.length === pageMax;) {
		const next = yield* store.range(`${(page.at(-1) as Versioned).key}\u0000`, afterPrefix(keys.blocks), pageMax);
		if (!next.ok) return null;
		page = next.value;
		blocks.push(...page);
	}
	return blocks.map(({ key, version, value }) => ({
		block: key.slice(keys.blocks.length),
		version,
		record: value as unknown as BlockRecord,
	}));
}
