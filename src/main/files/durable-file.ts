/** Hashing, atomic writes and cache reads for marking. Safe against power loss and concurrent processes. */
import { createHash, randomUUID } from "node:crypto";
import { createReadStream, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Infer, z } from "../../shared/encoding/schema.ts";
import { translateFileSystemError } from "./file-errors.ts";

export const hashContent = (content: string | Uint8Array): string => createHash("sha256").update(content).digest("hex");

export async function hashFile(path: string): Promise<string> {
	const hash = createHash("sha256");
	for await (const chunk of createReadStream(path)) hash.update(chunk as Buffer);
	return hash.digest("hex");
}

/** Replaces a file atomically. Synchronous, so that it can run inside a transaction. */
export function replaceFile(path: string, content: string | Uint8Array, { flush = true } = {}): void {
	const tempPath = join(dirname(path), `.${randomUUID()}.partial`);
	mkdirSync(dirname(path), { recursive: true });
	try {
		writeFileSync(tempPath, content, { flush });
		renameSync(tempPath, path);
	} catch (error) {
		rmSync(tempPath, { force: true });
		throw translateFileSystemError(error, path) ?? error;
	}
}

/** Parses recomputable data. @returns undefined if it is corrupt */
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
