/**
 * A file in the home library that exists from the first start without the assigned place until all work of that time
 * is merged. The home library can also hold an old copy of the library, and this file tells the two apart.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { type Infer, z } from "../../shared/encoding/schema.ts";
import { replaceFileSync } from "../files/atomic-file.ts";
import { removeSync } from "../files/held-file.ts";
import { readStoredJson } from "../files/stored-json.ts";

const texts = z.record(z.string(), z.string());

const outage = z.strictObject({
	version: z.literal(1),
	/** By path or `learners/ID`: the stamps of everything that the home library had when the outage began. */
	stamps: texts,
	/** By the same keys: the names under which merged items are in the library, so that a later merge can refer to them. */
	names: texts,
});
export type Outage = Infer<typeof outage>;

const pathOf = (home: string): string => join(home, ".outage.json");

export const hasOutage = (home: string): boolean => existsSync(pathOf(home));

/** @throws QuorateError */
export const readOutage = (home: string): Outage | undefined =>
	readStoredJson(pathOf(home), outage, "Open the files that you need from that folder, and then delete this one.");

export const writeOutage = (home: string, value: Outage): void => replaceFileSync(pathOf(home), JSON.stringify(value));

export const endOutage = (home: string): void => removeSync(pathOf(home));
