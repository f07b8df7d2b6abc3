/**
 * The open user-written labs, keyed by lab id (`own`, such as `o1`). Watches local files for changes and retains the last valid
 * version of each, so that a lab can run while it is being edited.
 */

import { unwatchFile, watchFile } from "node:fs";
import { stat } from "node:fs/promises";
import { basename } from "node:path";
import { type OwnLabView, ownLabsMax } from "../../shared/contract/own-lab-calls.ts";
import { QuorateError } from "../../shared/errors.ts";
import type { StoredLab, UserLabResult } from "../log-queries/labs.ts";

const pollIntervalMs = 500;

/** A stamp that changes when the file is written or replaced; empty while the file is missing. */
async function fileStamp(path: string): Promise<string> {
	const stats = await stat(path, { bigint: true }).catch(() => null);
	return stats === null ? "" : `${stats.ino} ${stats.size} ${stats.mtimeNs}`;
}

interface OwnLab {
	readonly view: OwnLabView;
	readonly source: StoredLab | null;
	/** The watched file; null if the lab was uploaded by the window. */
	readonly path: string | null;
}

export interface OwnLabsDependencies {
	/** Reads and validates the file on a reader thread. */
	readonly read: (path: string, fileName: string) => Promise<UserLabResult>;
	readonly onChange: (lab: OwnLabView) => void;
	readonly onError: (error: unknown) => void;
}

export class OwnLabs {
	readonly #dependencies: OwnLabsDependencies;
	readonly #labs = new Map<string, OwnLab>();
	/** Stamp of each watched file, taken just before it was read. */
	readonly #stamps = new Map<string, string>();
	#lastId = 0;

	constructor(dependencies: OwnLabsDependencies) {
		this.#dependencies = dependencies;
	}

	/** Opens and watches a local file. Reopening a path keeps its lab id. */
	async openPath(path: string): Promise<OwnLabView> {
		this.#stamps.set(path, await fileStamp(path));
		const existing = [...this.#labs.values()].find((lab) => lab.path === path);
		if (existing !== undefined) return this.#read(path, { own: existing.view.own, file: existing.view.file, path });
		const view = await this.#read(path, { own: null, file: basename(path), path });
		const check = (): void => void this.#reloadIfChanged(view, path).catch(this.#dependencies.onError);
		watchFile(path, { interval: pollIntervalMs, persistent: false }, check);
		// `watchFile` misses changes made before its first stat, so check once more.
		setTimeout(check, pollIntervalMs).unref();
		return view;
	}

	async #reloadIfChanged({ own, file }: OwnLabView, path: string): Promise<void> {
		const stamp = await fileStamp(path);
		if (!this.#labs.has(own) || stamp === "" || stamp === this.#stamps.get(path)) return;
		this.#stamps.set(path, stamp);
		this.#dependencies.onChange(await this.#read(path, { own, file, path }));
	}

	/** Opens an uploaded lab. @param path a temporary file that the caller owns */
	openCopy(path: string, { own, name }: { readonly own: string | null; readonly name: string }): Promise<OwnLabView> {
		return this.#read(path, { own, file: name, path: null });
	}

	/** The last valid source of a lab. @throws QuorateError `lab-not-found` */
	sourceOf(own: string): StoredLab {
		const source = this.#labs.get(own)?.source;
		if (source == null) throw new QuorateError("lab-not-found", "This lab is no longer open.", { advice: "Open its file again." });
		return source;
	}

	close(): void {
		for (const own of [...this.#labs.keys()]) this.#forget(own);
	}

	async #read(
		sourcePath: string,
		{ own, file, path }: { readonly own: string | null; readonly file: string; readonly path: string | null },
	): Promise<OwnLabView> {
		const { stored, lab, problem } = await this.#dependencies.read(sourcePath, file);
		const previous = own === null ? undefined : this.#labs.get(own);
		const id = previous?.view.own ?? `o${++this.#lastId}`;
		const view = { own: id, file, lab: lab ?? previous?.view.lab ?? null, version: (previous?.view.version ?? 0) + 1, problem };
		this.#labs.set(id, { view, source: stored ?? previous?.source ?? null, path });
		for (const oldest of this.#labs.keys()) {
			if (this.#labs.size <= ownLabsMax) break;
			this.#forget(oldest);
		}
		return view;
	}

	#forget(own: string): void {
		const path = this.#labs.get(own)?.path;
		if (path != null) {
			unwatchFile(path);
			this.#stamps.delete(path);
		}
		this.#labs.delete(own);
	}
}
