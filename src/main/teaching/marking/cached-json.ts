/** Reads JSON that marking computes again if it is missing. Corrupt data counts as missing. */
import { existsSync, readFileSync } from "node:fs";
import type { Infer, z } from "../../../shared/encoding/schema.ts";

export function parseCached<Schema extends z.ZodType>(json: string, schema: Schema): Infer<Schema> | undefined {
	try {
		return schema.safeParse(JSON.parse(json)).data as Infer<Schema> | undefined;
	} catch (error) {
		if (error instanceof SyntaxError) return undefined;
		throw error;
	}
}

export function readCached<Schema extends z.ZodType>(path: string, schema: Schema): Infer<Schema> | undefined {
	return existsSync(path) ? parseCached(readFileSync(path, "utf8"), schema) : undefined;
}
