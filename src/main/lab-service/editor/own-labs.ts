/**
 * The open user-written labs, keyed by lab id (`own`, such as `o1`). Watches local files and their programs for changes
 * and retains the last valid version of each, so that a lab can run while it is being edited.
 */

import { basename } from "node:path";
import type { CallRequest } from "../../../contract/calls.ts";
import { type OwnLabView, ownLabsMax } from "../../../contract/own-lab-calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { fileStamp } from "../../files/file-stamp.ts";
import type { StoredLab, UserLabResult } from "../../log-queries/labs.ts";

const pollIntervalMs = 500;

/** A watched file, or the content of one that the window uploaded. */
export type OwnLabFile = { readonly name: string } & ({ readonly path: string } | { readonly bytes: Uint8Array });

interface OwnLab {
	readonly view: OwnLabView;
	readonly source: StoredLab | null;
	readonly file: OwnLabFile;
	/** By path: the program files that the last read looked for. */
	readonly programStamps: ReadonlyMap<string, string>;
}

const notOpenError = (): QuorateError =>
	new QuorateError("lab-not-found", "This lab is no longer open.", { advice: "Open its file again." });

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
		const existing = [...this.#labs.keys()].find((own) => this.pathOf(own) === path);
		const view = await this.#read(path, existing ?? null, { name: basename(path), path });
		if (existing !== undefined) return view;
		this.#schedulePoll(view, path);
		return view;
	}

	#schedulePoll(view: OwnLabView, path: string): void {
		const poll = async (): Promise<void> => {
			await this.#reloadIfChanged(view, path).catch(this.#dependencies.onError);
			if (this.#labs.has(view.own)) this.#schedulePoll(view, path);
		};
		setTimeout(() => void poll(), pollIntervalMs).unref();
	}

	async #reloadIfChanged({ own, file }: OwnLabView, path: string): Promise<void> {
		const stamp = await fileStamp(path);
		const programs = [...(this.#labs.get(own)?.programStamps ?? [])];
		const hasProgramChanged = (
			await Promise.all(programs.map(async ([program, known]) => (await fileStamp(program)) !== known))
		).includes(true);
		if (!this.#labs.has(own) || stamp === "" || (stamp === this.#stamps.get(path) && !hasProgramChanged)) return;
		this.#stamps.set(path, stamp);
		this.#dependencies.onChange(await this.#read(path, own, { name: file, path }));
	}

	/** Opens an uploaded lab. @param path a temporary file that the caller owns */
	openCopy(path: string, { own, name, bytes }: CallRequest<"ownLabs.open">): Promise<OwnLabView> {
		return this.#read(path, own, { name, bytes });
	}

	/** @throws QuorateError `lab-not-found` */
	fileOf(own: string): OwnLabFile {
		const file = this.#labs.get(own)?.file;
		if (file === undefined) throw notOpenError();
		return file;
	}

	/** Null if the lab was uploaded, or is no longer open. */
	pathOf(own: string): string | null {
		const file = this.#labs.get(own)?.file;
		return file !== undefined && "path" in file ? file.path : null;
	}

	/** The last valid source of a lab. @throws QuorateError `lab-not-found` */
	sourceOf(own: string): StoredLab {
		const source = this.#labs.get(own)?.source;
		if (source == null) throw notOpenError();
		return source;
	}

	close(): void {
		for (const own of [...this.#labs.keys()]) this.#forget(own);
	}

	async #read(sourcePath: string, own: string | null, file: OwnLabFile): Promise<OwnLabView> {
		const { stored, lab, problem, programStamps = new Map() } = await this.#dependencies.read(sourcePath, file.name);
		const previous = own === null ? undefined : this.#labs.get(own);
		const id = previous?.view.own ?? `o${++this.#lastId}`;
		const view = {
			own: id,
			file: file.name,
			lab: lab ?? previous?.view.lab ?? null,
			version: (previous?.view.version ?? 0) + 1,
			problem,
		};
		this.#labs.set(id, { view, source: stored ?? previous?.source ?? null, file, programStamps });
		for (const oldest of this.#labs.keys()) {
			if (this.#labs.size <= ownLabsMax) break;
			this.#forget(oldest);
		}
		return view;
	}

	#forget(own: string): void {
		const path = this.pathOf(own);
		if (path !== null) this.#stamps.delete(path);
		this.#labs.delete(own);
	}
}
