/**
 * The manifest `outputs.json` in the output folder of `quorate mark`. It records which marking database the output
 * files were generated from, and their hashes, so that manual edits can be detected.
 */
import { basename, join } from "node:path";
import { type Infer, z } from "../../../shared/encoding/schema.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { readCached } from "./cached-json.ts";

/** Paths are relative to the output folder. */
const schema = z.strictObject({ database: z.string(), hashes: z.record(z.string(), z.string()) });
type Manifest = Infer<typeof schema>;

export const readManifest = (folder: string): Manifest | undefined => readCached(join(folder, "outputs.json"), schema);

export const writeManifest = (folder: string, manifest: Manifest): void =>
	replaceFileSync(join(folder, "outputs.json"), JSON.stringify(manifest));

/** Whether the folder was last written for another assignment. A database is named after its assignment. */
export function belongsToOtherAssignment(folder: string, database: string): boolean {
	const recordedDatabase = readManifest(folder)?.database;
	return recordedDatabase !== undefined && basename(recordedDatabase) !== basename(database);
}
