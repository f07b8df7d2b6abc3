/** The lab editor's drafts. The format is in docs/reference/library.md. */
import { stat } from "node:fs/promises";
import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import { type LabDocument, labDocument, programFilesOf, withFiles } from "../../../contract/editor-calls.ts";
import { type Infer, labId, text, z } from "../../../shared/encoding/schema.ts";
import { programLimits } from "../../../shared/program/source-path.ts";
import { guessKindByName } from "../../../shared/text/file-kind.ts";
import type { Owner } from "../connection/connection.ts";
import type { WriteLock } from "../library/write-lock.ts";
import { DraftFiles } from "./draft-files.ts";
import type { OwnLabs } from "./own-labs.ts";

const draftFormat = 1;

const sha256 = z.string().regex(/^[0-9a-f]{64}$/);
const storedDraft = labDocument.extend({
	format: z.literal("quorate-draft"),
	version: z.literal(draftFormat),
	title: text(200),
	/** A module has its data here, because the session that it came from may be deleted. */
	files: programFilesOf(programLimits.wasmChars).optional(),
	/** A file outside the library is stored by path, because the id of an opened file is valid in one process only. */
	base: z
		.union([
			z.strictObject({ lab: labId, sha256 }),
			z.strictObject({ path: text(32_768).refine((path) => guessKindByName(path) === "lab"), sha256 }),
		])
		.nullable(),
});
type StoredDraft = Infer<typeof storedDraft>;
type DraftVersion = CallReply<"drafts.write">;

export interface DraftsDependencies {
	readonly libraryFolder: string;
	readonly ownLabs: Pick<OwnLabs, "pathOf" | "openPath">;
	readonly lock: WriteLock;
}

export class Drafts {
	readonly #files: DraftFiles<StoredDraft>;
	readonly #ownLabs: DraftsDependencies["ownLabs"];

	constructor({ libraryFolder, ownLabs, lock }: DraftsDependencies) {
		this.#files = new DraftFiles({ libraryFolder, lock, prefix: "draft", schema: storedDraft, formatMax: draftFormat });
		this.#ownLabs = ownLabs;
	}

	list(owner: Owner): Promise<CallReply<"drafts.list">["drafts"]> {
		return this.#files.list(owner, ({ title, base }) => ({
			title,
			lab: base !== null && "lab" in base ? base.lab : null,
		}));
	}

	async read(draft: string, owner: Owner): Promise<CallReply<"drafts.read">["found"]> {
		const found = await this.#files.read(draft, owner);
		if (found === null) return null;
		const { text, guide, encoding, hasBom, base, files = [] } = found.stored;
		return {
			draft,
			version: found.version,
			document: withFiles({ text, guide, encoding, hasBom, base: await this.#restoreBase(base) }, files),
		};
	}

	/** See `drafts.write` in the contract. */
	write({ draft, version, title, document }: CallRequest<"drafts.write">, owner: Owner): Promise<DraftVersion> {
		const stored: StoredDraft = {
			format: "quorate-draft",
			version: draftFormat,
			title,
			...document,
			base: this.#storeBase(document.base),
		};
		return this.#files.write({ draft, version }, stored, owner);
	}

	discard(draft: DraftVersion, owner: Owner): Promise<void> {
		return this.#files.discard(draft, owner);
	}

	#storeBase(base: LabDocument["base"]): StoredDraft["base"] {
		if (base === null) return null;
		if (base.place.kind === "library") return { lab: base.place.lab, sha256: base.version };
		const path = this.#ownLabs.pathOf(base.place.own);
		return path === null || guessKindByName(path) !== "lab" ? null : { path, sha256: base.version };
	}

	/** A draft whose file is gone becomes a new lab. */
	async #restoreBase(base: StoredDraft["base"]): Promise<LabDocument["base"]> {
		if (base === null) return null;
		if ("lab" in base) return { place: { kind: "library", lab: base.lab }, version: base.sha256 };
		if ((await stat(base.path).catch(() => null))?.isFile() !== true) return null;
		return { place: { kind: "file", own: (await this.#ownLabs.openPath(base.path)).own }, version: base.sha256 };
	}
}
