/**
 * An editor's unsaved documents, one JSON file each in the library's `.drafts` folder. The format is in
 * docs/reference/library.md.
 */
import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import type { CallReply, CallRequest } from "../../../application/contract/calls.ts";
import { draftId, listedDraftsMax } from "../../../application/contract/editor-calls.ts";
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

export class DraftFiles<Stored> {
	readonly #folder: string;
	readonly #lock: WriteLock;
	readonly #prefix: string;
	readonly #schema: z.ZodType<Stored>;
	readonly #formatMax: number;

	constructor({ libraryFolder, lock, prefix, schema, formatMax }: DraftFilesOptions<Stored>) {
		this.#folder = join(libraryFolder, ".drafts");
		this.#lock = lock;
		this.#prefix = prefix;
		this.#schema = schema;
		this.#formatMax = formatMax;
	}

	/** Newest first. Leaves out files that are damaged or from a newer version, and never deletes them. */
	async list<Summary>(summarise: (stored: Stored) => Summary): Promise<readonly (ListedDraft & Summary)[]> {
		const fileNamePattern = new RegExp(`^${this.#prefix}-(.+)\\.json$`);
		const files: { readonly draft: string; readonly changedMs: number }[] = [];
		for (const name of (await readdir(this.#folder).catch(nullIfMissing)) ?? []) {
			const { data: draft } = draftId.safeParse(fileNamePattern.exec(name)?.[1]);
			const stats = await stat(join(this.#folder, name)).catch(() => null);
			if (draft !== undefined && stats !== null) files.push({ draft, changedMs: stats.mtimeMs });
		}
		const drafts: (ListedDraft & Summary)[] = [];
		for (const file of files.sort((a, b) => b.changedMs - a.changedMs).slice(0, listedDraftsMax)) {
			const bytes = await this.#readBytes(file.draft).catch(() => null);
			const stored = bytes === null ? null : parseDraft(bytes, this.#schema);
			if (bytes === null || stored === null) continue;
			drafts.push({ ...file, version: sha256Hex(bytes), ...summarise(stored) });
		}
		return drafts;
	}

	/** Null if there is no such draft. @throws QuorateError `lab-invalid` */
	async read(draft: string): Promise<{ readonly version: string; readonly stored: Stored } | null> {
		// A page that was reloaded may have left a write in the queue.
		await this.#lock.idle;
		const bytes = await this.#readBytes(draft);
		if (bytes === null) return null;
		const stored = parseDraft(bytes, this.#schema);
		if (stored === null) throw unreadableDraftError(bytes, this.#pathOf(draft), this.#formatMax);
		return { version: sha256Hex(bytes), stored };
	}

	/** See `drafts.write` in the contract. */
	write(
		{ draft, version }: Pick<CallRequest<"drafts.write">, "draft" | "version">,
		stored: Stored,
	): Promise<DraftVersion> {
		const bytes = Buffer.from(`${JSON.stringify(stored)}\n`);
		const newVersion = sha256Hex(bytes);
		return this.#lock.run(async () => {
			const current = await this.#readVersion(draft);
			const target =
				current === null || current === version || current === newVersion ? draft : randomSuffix() + randomSuffix();
			await makeFolder(this.#folder);
			await replaceFile(this.#pathOf(target), bytes);
			return { draft: target, version: newVersion };
		});
	}

	discard({ draft, version }: DraftVersion): Promise<void> {
		return this.#lock.run(async () => {
			if ((await this.#readVersion(draft)) !== version) return;
			await remove(this.#pathOf(draft));
			await syncFolder(this.#folder);
		});
	}

	#pathOf(draft: string): string {
		return join(this.#folder, `${this.#prefix}-${draft}.json`);
	}

	#readBytes(draft: string): Promise<Uint8Array | null> {
		return readBytesIfPresent(this.#pathOf(draft), { fileName: "The draft", bytesMax: draftBytesMax });
	}

	async #readVersion(draft: string): Promise<string | null> {
		const bytes = await this.#readBytes(draft);
		return bytes === null ? null : sha256Hex(bytes);
	}
}
