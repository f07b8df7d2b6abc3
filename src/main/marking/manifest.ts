/** `outputs.json` of a details folder: the database that its files were written from, and their hashes. */
import { basename, join } from "node:path";
import { type Infer, z } from "../../shared/contract/schema.ts";
import { readCached, replaceFile } from "./durable-file.ts";

/** Paths are relative to the details folder. */
const schema = z.strictObject({ database: z.string(), hashes: z.record(z.string(), z.string()) });
type Manifest = Infer<typeof schema>;

export const readManifest = (folder: string): Manifest | undefined => readCached(join(folder, "outputs.json"), schema);

export const writeManifest = (folder: string, manifest: Manifest): void => replaceFile(join(folder, "outputs.json"), JSON.stringify(manifest));

/** Whether the folder was last written for another assignment. A database is named after its assignment. */
export function isOfOtherAssignment(folder: string, database: string): boolean {
	const recorded = readManifest(folder)?.database;
	return recorded !== undefined && basename(recorded) !== basename(database);
}
