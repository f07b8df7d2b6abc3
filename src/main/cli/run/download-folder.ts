/**
 * `run --downloads`: writes the files that a run downloads. Their names come from labs, which may be a stranger's, so a
 * name never selects another folder, and no write follows a link.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { QuorateError } from "../../../shared/errors.ts";
import { freeName, portableName } from "../../../shared/program/source-path.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { makeFolderSync } from "../../files/durable-folder.ts";
import { translateFileSystemError } from "../../files/file-errors.ts";
import { lstatIfExists, statIfExists } from "../../files/stat.ts";
import { recognisePath } from "../../files/text-file.ts";
import { sidecarSuffixes } from "../../session-store/sidecar-files.ts";
import type { Download } from "../../simulation/cluster-protocol.ts";

const kept = "It was not changed.";

/** SQLite would take a file beside a session for its journal. */
function belongsToSession(path: string): boolean {
	const owners = ["", ...sidecarSuffixes].flatMap((suffix) =>
		path.toLowerCase().endsWith(suffix) ? [path.slice(0, path.length - suffix.length)] : [],
	);
	return owners.some((owner) => statIfExists(owner)?.isFile() === true && recognisePath(owner) === "session");
}

function write(path: string, content: Uint8Array, canReplace: boolean): void {
	if (belongsToSession(path))
		throw new QuorateError("usage", `The download cannot be saved as ${path}, which belongs to a session`, {
			kept,
			advice: "Use another folder for --downloads.",
		});
	const existing = lstatIfExists(path);
	if (existing?.isDirectory() === true)
		throw new QuorateError("usage", `The download cannot be saved as ${path}, which is a folder`, { kept });
	if (existing !== undefined && !canReplace)
		throw new QuorateError("usage", `${path} already exists, so the download was not saved`, {
			kept,
			advice: "Use another folder for --downloads, or --force to replace it.",
		});
	// A rename replaces a link itself, and an exclusive create fails on one.
	if (canReplace) replaceFileSync(path, content, { isPrivate: false });
	else writeFileSync(path, content, { flag: "wx" });
}

export class DownloadFolder {
	/** The downloads that could not be saved. */
	readonly errors: QuorateError[] = [];
	readonly #folder: string | undefined;
	readonly #canReplace: boolean;
	readonly #written: string[] = [];
	/** After a watchdog halt, the run reports its downloads again. */
	#nextIndex = 0;

	/** @throws QuorateError if the folder cannot be created */
	constructor({ downloads: folder, force }: { readonly downloads?: string; readonly force?: boolean }) {
		this.#folder = folder;
		this.#canReplace = force === true;
		if (folder === undefined) return;
		if (folder === "" || statIfExists(folder)?.isDirectory() === false)
			throw new QuorateError("usage", `--downloads needs the name of a folder; found "${folder}"`);
		makeFolderSync(folder, { isPrivate: false });
	}

	/** @returns a note for the user, if there is something to say now */
	receive({ index, name: givenName, content }: Download): string | undefined {
		if (index < this.#nextIndex) return undefined;
		this.#nextIndex = index + 1;
		const wanted = portableName(givenName);
		if (this.#folder === undefined) return `Note: to get ${wanted}, run again with --downloads FOLDER.`;
		// As in a browser, a second download with the same name gets a number.
		const name = this.#canReplace ? wanted : freeName(wanted, this.#written);
		const path = join(this.#folder, name);
		try {
			write(path, content, this.#canReplace);
		} catch (error) {
			const failure = error instanceof QuorateError ? error : translateFileSystemError(error, path);
			this.errors.push(failure ?? new QuorateError("usage", `${path} cannot be written: ${(error as Error).message}`));
			return undefined;
		}
		this.#written.push(name);
		return `Downloaded ${path}`;
	}
}
