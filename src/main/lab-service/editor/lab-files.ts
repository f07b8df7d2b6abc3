/** Reads and saves the files that the lab editor works on. An invalid lab can be opened and saved. */

import { constants } from "node:fs";
import { access, lstat, mkdir, realpath } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import type { CallReply } from "../../../contract/calls.ts";
import {
	guideCharsMax,
	type LabDocument,
	type ProgramFile,
	toNewFiles,
	withFiles,
} from "../../../contract/editor-calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { detachFiles } from "../../../shared/program/attached-files.ts";
import { isAttachmentPath } from "../../../shared/program/source-path.ts";
import { guideFile } from "../../../shared/session/session.ts";
import { decodeText } from "../../../shared/text/text-decoding.ts";
import { labBytesMax, labFile, labIds, labsFolder, libraryLabsFolder, readLab } from "../../catalog/lab-catalog.ts";
import { replaceFile } from "../../files/atomic-file.ts";
import { makeFolder, renameDurably, syncFolder } from "../../files/durable-folder.ts";
import { nullIfMissing } from "../../files/file-errors.ts";
import { sha256Hex } from "../../files/hash.ts";
import { remove } from "../../files/held-file.ts";
import { randomSuffix } from "../../files/random-suffix.ts";
import { readBytesIfPresent } from "../../files/text-file.ts";
import { sourceVersion } from "../../programs/editor-check.ts";
import { writeEditorSupport } from "../../programs/editor-support.ts";
import type { Owner } from "../connection/connection.ts";
import type { Library } from "../library/library.ts";
import { newRecord, OwnerRecords } from "../library/owner-records.ts";
import type { WriteLock } from "../library/write-lock.ts";
import { decodeLab, encodeLab } from "./lab-bytes.ts";
import type { OwnLabs } from "./own-labs.ts";
import { findChangedFiles, writeProgramFile } from "./program-writes.ts";

type Base = NonNullable<LabDocument["base"]>;
type Place = Base["place"];
type SaveResult = CallReply<"editor.save">;

interface NewLab {
	readonly bytes: Uint8Array;
	readonly guide: string;
	readonly files: readonly ProgramFile[];
}

const idAttemptsMax = 1_000;
/** Leaves room for a counter. */
const idCharsMax = 58;

/** `Größe 2!` becomes `grosse-2`. The result is a valid lab id, and a valid folder name on every system. */
export function labIdFor(name: string): string {
	const letters = name.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase().replaceAll("ß", "ss");
	const words = letters.replace(/\.ya?ml$/, "").match(/[a-z0-9]+/g) ?? ["my", "lab"];
	// An id starts with a letter.
	const id = words.join("-").replace(/^\d/, "lab-$&").slice(0, idCharsMax).replace(/-$/, "");
	return /^(con|prn|aux|nul|com\d|lpt\d)$/.test(id) ? `${id}-lab` : id;
}

const labNotFound = (name: string): QuorateError =>
	new QuorateError("lab-not-found", `Lab not found: "${name}"`, {
		advice: "It may have been moved, renamed or deleted.",
	});

/** Empty if the guide is missing or is not text; the lab works without it. */
async function readGuide(labPath: string): Promise<string> {
	try {
		const bytes = await readBytesIfPresent(join(dirname(labPath), guideFile), {
			fileName: guideFile,
			bytesMax: guideCharsMax,
		});
		return bytes === null ? "" : decodeText(bytes, guideFile);
	} catch (error) {
		if (error instanceof QuorateError) return "";
		throw error;
	}
}

const readLabBytes = (path: string): Promise<Uint8Array | null> =>
	readBytesIfPresent(path, { fileName: basename(path), bytesMax: labBytesMax });

/** Null if the file is missing. @param place null for a file that must not be replaced */
async function readDocument(path: string, place: Place | null): Promise<LabDocument | null> {
	const bytes = await readLabBytes(path);
	if (bytes === null) return null;
	return {
		...decodeLab(bytes, basename(path)),
		guide: await readGuide(path),
		base: place === null ? null : { place, version: sha256Hex(bytes) },
	};
}

export interface LabFilesDependencies {
	readonly library: Pick<Library, "folder" | "trashFolder">;
	readonly ownLabs: Pick<OwnLabs, "fileOf" | "pathOf">;
	readonly lock: WriteLock;
}

export class LabFiles {
	readonly #folder: string;
	readonly #ownLabs: LabFilesDependencies["ownLabs"];
	readonly #lock: WriteLock;
	readonly #owners: OwnerRecords;

	constructor({ library, ownLabs, lock }: LabFilesDependencies) {
		this.#folder = libraryLabsFolder(library.folder);
		this.#ownLabs = ownLabs;
		this.#lock = lock;
		this.#owners = new OwnerRecords(library.folder, "labs");
	}

	/** @throws QuorateError `lab-not-found`; `lab-invalid` if the file is not text or is too long */
	async read(origin: Place | { readonly kind: "listed"; readonly lab: string }): Promise<LabDocument> {
		if (origin.kind === "file") {
			const file = this.#ownLabs.fileOf(origin.own);
			if ("bytes" in file) return { ...decodeLab(file.bytes, file.name), guide: "", base: null };
			return (await readDocument(file.path, origin)) ?? Promise.reject(labNotFound(file.name));
		}
		const { kind, lab } = origin;
		const isShipped = kind === "listed" && labIds().includes(lab);
		const document = await readDocument(
			join(isShipped ? labsFolder() : this.#folder, lab, labFile),
			isShipped ? null : { kind: "library", lab },
		);
		if (document === null) throw labNotFound(lab);
		return isShipped ? withFiles(document, toNewFiles(detachFiles(readLab(lab).text).files)) : document;
	}

	/** Undefined for an uploaded file, and for one that is no longer open. */
	folderOf(place: Place): string | undefined {
		const path = place.kind === "library" ? this.#pathOf(place) : this.#ownLabs.pathOf(place.own);
		return path === null ? undefined : dirname(path);
	}

	/** See `editor.locateProgram` in the contract. */
	locateProgram(place: Place, path: string): Promise<string> {
		return this.#lock.run(async () => {
			const folder = dirname(this.#pathOf(place));
			writeEditorSupport(folder);
			return join(folder, path);
		});
	}

	/** See `editor.save` in the contract. */
	save(document: LabDocument, newName: string | null, owner: Owner): Promise<SaveResult> {
		const { bytes, ...encoded } = encodeLab(document);
		const { base, guide, files = [] } = document;
		const written =
			files.length === 0 ? {} : { written: files.map((file) => ({ ...file, version: sourceVersion(file) })) };
		const savedAt = (place: Place): SaveResult => ({
			kind: "saved",
			document: { ...encoded, guide, base: { place, version: sha256Hex(bytes) } },
			...written,
		});
		return this.#lock.run(async () => {
			if (base === null || newName !== null) {
				const lab = await this.#create(newName ?? "", { bytes, guide, files });
				this.#owners.write(lab, newRecord(owner));
				return savedAt({ kind: "library", lab });
			}
			const path = this.#pathOf(base.place);
			const conflict = async (changedFiles: readonly string[] = []): Promise<SaveResult> => ({
				kind: "conflict",
				current: await readDocument(path, base.place),
				...(changedFiles.length > 0 && { changedFiles: [...changedFiles] }),
			});
			const changedFiles = findChangedFiles(dirname(path), files);
			if (changedFiles.length > 0) return conflict(changedFiles);
			if (!(await replaceVersion(path, base.version, bytes))) return conflict();
			for (const file of files) if (!(await writeProgramFile(dirname(path), file))) return conflict([file.path]);
			return savedAt(base.place);
		});
	}

	#pathOf(place: Place): string {
		if (place.kind === "library") return join(this.#folder, place.lab, labFile);
		const file = this.#ownLabs.fileOf(place.own);
		if ("bytes" in file)
			throw new QuorateError("not-here", `The browser cannot write to ${file.name}`, {
				advice: "Save a copy in your library.",
			});
		return file.path;
	}

	/** The lab appears with all its files or not at all. */
	async #create(name: string, { bytes, guide, files }: NewLab): Promise<string> {
		await makeFolder(this.#folder);
		const staged = join(this.#folder, `.new-${randomSuffix()}`);
		try {
			await mkdir(staged);
			await replaceFile(join(staged, labFile), bytes);
			if (guide !== "") await replaceFile(join(staged, guideFile), guide);
			for (const file of files) {
				if (!(await writeProgramFile(staged, file)))
					throw new QuorateError("lab-invalid", `The lab has two files with the name ${file.path}`);
			}
			if (files.some(({ path }) => !isAttachmentPath(path))) writeEditorSupport(staged);
			await syncFolder(staged);
			return await this.adopt(staged, labIdFor(name));
		} finally {
			await remove(staged, { recursive: true });
		}
	}

	/** Moves a folder into the library, under an id that neither a shipped lab nor the library uses. */
	async adopt(source: string, preferredId: string): Promise<string> {
		const shipped = labIds();
		for (let suffix = 1; suffix <= idAttemptsMax; suffix++) {
			const id = suffix === 1 ? preferredId : `${preferredId.slice(0, idCharsMax)}-${suffix}`;
			if (shipped.includes(id) || (await exists(join(this.#folder, id)))) continue;
			await renameDurably(source, join(this.#folder, id));
			return id;
		}
		throw new QuorateError("usage", `There are already ${idAttemptsMax} labs with the name "${preferredId}"`, {
			advice: "Use another name.",
		});
	}
}

async function exists(path: string): Promise<boolean> {
	return (await lstat(path).catch(nullIfMissing)) !== null;
}

/** @returns false if the file has neither that version nor already these bytes */
async function replaceVersion(path: string, version: string, bytes: Uint8Array): Promise<boolean> {
	const readVersion = (): Promise<string | null> =>
		readLabBytes(path).then((current) => (current === null ? null : sha256Hex(current)));
	const currentVersion = await readVersion();
	if (currentVersion === sha256Hex(bytes)) return true;
	if (currentVersion !== version) return false;
	// A rename would replace a symbolic link instead of its target, and would ignore that a file is read-only.
	const target = await realpath(path);
	await access(target, constants.W_OK);
	return replaceFile(target, bytes, async () => (await readVersion()) === version);
}
