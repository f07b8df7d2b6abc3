/**
 * An editor's unsaved documents, one JSON file each in the library's `.drafts` folder. A learner sees those
 * in their own subfolder, and the shared ones. The format is in
 * docs/reference/library.md.
 */
import { existsSync } from "node:fs";
import { readdir, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import { draftId, listedDraftsMax } from "../../../contract/editor-calls.ts";
import { z } from "../../../shared/encoding/schema.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { describeNewerFormat, updateAdvice } from "../../../shared/newer-format.ts";
import { packedCharsMax } from "../../../shared/program/attached-files.ts";
import { replaceFile } from "../../files/atomic-file.ts";
import { makeFolder, syncFolder } from "../../files/durable-folder.ts";
import { nullIfMissing } from "../../files/file-errors.ts";
import { sha256Hex } from "../../files/hash.ts";
import { remove } from "../../files/held-file.ts";
import { randomSuffix } from "../../files/random-suffix.ts";
import { readBytesIfPresent } from "../../files/text-file.ts";
import type { Owner } from "../connection/connection.ts";
import type { WriteLock } from "../library/write-lock.ts";

/** Text, guide and programs at their limits, with every character escaped, and the WebAssembly modules. */
const draftBytesMax = 20_000_000 + packedCharsMax;

type DraftVersion = CallReply<"drafts.write">;

const draftHeader = z.object({ format: z.string().startsWith("quorate-"), version: z.number() });

function parseDraft<Stored>(bytes: Uint8Array, schema: z.ZodType<Stored>): Stored | null {
	try {
		return schema.safeParse(JSON.parse(new TextDecoder().decode(bytes))).data ?? null;
	} catch (error) {
		if (error instanceof SyntaxError) return null;
		throw error;
	}
}

function unreadableDraftError(bytes: Uint8Array, path: string, versionMax: number): QuorateError {
	const kept = `Its file is ${path}.`;
	const version = parseDraft(bytes, draftHeader)?.version ?? versionMax;
	if (version <= versionMax) return new QuorateError("lab-invalid", "This draft is damaged", { kept });
	const problem = describeNewerFormat(version, { name: "draft format", versionMax });
	return new QuorateError("lab-invalid", `This draft ${problem}`, { kept, advice: updateAdvice });
}

interface DraftFilesOptions<Stored> {
	readonly libraryFolder: string;
	readonly lock: WriteLock;
	/** Of the files' names. */
	readonly prefix: string;
	readonly schema: z.ZodType<Stored>;
	/** The newest format that `schema` accepts. */
	readonly formatMax: number;
}

type ListedDraft = DraftVersion & { readonly changedMs: number };

export const draftFolderOf = (libraryFolder: string, owner: Owner): string =>
	join(libraryFolder, ".drafts", owner ?? "");

export class DraftFiles<Stored> {
	readonly #libraryFolder: string;
	readonly #lock: WriteLock;
	readonly #prefix: string;
	readonly #schema: z.ZodType<Stored>;
	readonly #formatMax: number;

	constructor({ libraryFolder, lock, prefix, schema, formatMax }: DraftFilesOptions<Stored>) {
		this.#libraryFolder = libraryFolder;
		this.#lock = lock;
		this.#prefix = prefix;
		this.#schema = schema;
		this.#formatMax = formatMax;
	}

	/** Newest first. Leaves out files that are damaged or from a newer version, and never deletes them. */
	async list<Summary>(
		owner: Owner,
		summarise: (stored: Stored) => Summary,
	): Promise<readonly (ListedDraft & Summary)[]> {
		const fileNamePattern = new RegExp(`^${this.#prefix}-(.+)\\.json$`);
		const files: { readonly draft: string; readonly changedMs: number }[] = [];
		const listFolder = async (of: Owner): Promise<readonly string[]> =>
			(await readdir(draftFolderOf(this.#libraryFolder, of)).catch(nullIfMissing)) ?? [];
		for (const name of new Set([...(await listFolder(owner)), ...(await listFolder(null))])) {
			const { data: draft } = draftId.safeParse(fileNamePattern.exec(name)?.[1]);
			const stats = draft === undefined ? null : await stat(this.#locate(draft, owner)).catch(() => null);
			if (draft !== undefined && stats !== null) files.push({ draft, changedMs: stats.mtimeMs });
		}
		const drafts: (ListedDraft & Summary)[] = [];
		for (const file of files.sort((a, b) => b.changedMs - a.changedMs).slice(0, listedDraftsMax)) {
			const bytes = await this.#readBytes(this.#locate(file.draft, owner)).catch(() => null);
			const stored = bytes === null ? null : parseDraft(bytes, this.#schema);
			if (bytes === null || stored === null) continue;
			drafts.push({ ...file, version: sha256Hex(bytes), ...summarise(stored) });
		}
		return drafts;
	}

	/** Null if there is no such draft. @throws QuorateError `lab-invalid` */
	async read(draft: string, owner: Owner): Promise<{ readonly version: string; readonly stored: Stored } | null> {
		// A page that was reloaded may have left a write in the queue.
		await this.#lock.idle;
		const path = this.#locate(draft, owner);
		const bytes = await this.#readBytes(path);
		if (bytes === null) return null;
		const stored = parseDraft(bytes, this.#schema);
		if (stored === null) throw unreadableDraftError(bytes, path, this.#formatMax);
		return { version: sha256Hex(bytes), stored };
	}

	/** See `drafts.write` in the contract. A shared draft that a learner continues becomes theirs. */
	write(
		{ draft, version }: Pick<CallRequest<"drafts.write">, "draft" | "version">,
		stored: Stored,
		owner: Owner,
	): Promise<DraftVersion> {
		const bytes = Buffer.from(`${JSON.stringify(stored)}\n`);
		const newVersion = sha256Hex(bytes);
		return this.#lock.run(async () => {
			const source = this.#locate(draft, owner);
			const current = await this.#readVersion(source);
			const target =
				current === null || current === version || current === newVersion ? draft : randomSuffix() + randomSuffix();
			const path = this.#pathOf(target, owner);
			await makeFolder(dirname(path));
			await replaceFile(path, bytes);
			if (target === draft && source !== path) await remove(source);
			return { draft: target, version: newVersion };
		});
	}

	discard({ draft, version }: DraftVersion, owner: Owner): Promise<void> {
		return this.#lock.run(async () => {
			const path = this.#locate(draft, owner);
			if ((await this.#readVersion(path)) !== version) return;
			await remove(path);
			await syncFolder(dirname(path));
		});
	}

	#pathOf(draft: string, owner: Owner): string {
		return join(draftFolderOf(this.#libraryFolder, owner), `${this.#prefix}-${draft}.json`);
	}

	#locate(draft: string, owner: Owner): string {
		const ownPath = this.#pathOf(draft, owner);
		return existsSync(ownPath) ? ownPath : this.#pathOf(draft, null);
	}

	#readBytes(path: string): Promise<Uint8Array | null> {
		return readBytesIfPresent(path, { fileName: "The draft", bytesMax: draftBytesMax });
	}

	async #readVersion(path: string): Promise<string | null> {
		const bytes = await this.#readBytes(path);
		return bytes === null ? null : sha256Hex(bytes);
	}
}
