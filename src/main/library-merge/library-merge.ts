/**
 * The steps that every kind of item shares when the work of an outage moves from the home library into the assigned
 * one. An item leaves the home library only once it is on disk in the other, and merging it again changes nothing. So a
 * merge can be killed at any point.
 */
import { existsSync, statSync } from "node:fs";
import { basename, dirname, extname, join, posix } from "node:path";
import { QuorateError } from "../../shared/errors.ts";
import { type Outage, writeOutage } from "../catalog/outage-file.ts";
import { makeFolder, renameDurably } from "../files/durable-folder.ts";
import { move, remove } from "../files/held-file.ts";
import type { OwnerRecord } from "../lab-service/library/owner-records.ts";
import { copyDurably, haveSameContent, stampOf } from "./file-tree.ts";
import { readOwnerRecord, writeOwnerRecord } from "./item-owners.ts";

/** In both libraries: copies that are not in place yet, and items that are being deleted. */
const scratchName = ".merging";
/** In the library: files that cannot be merged without the user. */
const unmergedName = "not merged";
const nameAttemptsMax = 1_000;
/** Leaves room for a number within the 63 characters of an id. */
const stemCharsMax = 58;

export interface PlaceOptions {
	/** The folder in the library, if it is not the item's own. */
	readonly folder?: string | undefined;
	/** Changes the copy before it is compared or placed. */
	edit?(copy: string): Promise<void>;
	/** The name to try if the earlier ones are taken. Default: `NAME-2`, `NAME-3` and so on. */
	numberedName?(number: number): string;
	/** False if the library's item must stay, even though it has not changed. */
	mayReplace?(): boolean;
	/** Called before the copy appears under this name. */
	prepare?(name: string): void;
}

interface Placement extends PlaceOptions {
	readonly record: OwnerRecord | null;
	readonly isReplacing: boolean;
}

export interface Failure {
	/** As the user knows it; undefined if nothing could be merged. */
	readonly item?: string;
	readonly error: unknown;
}

function addNumber(name: string, number: number): string {
	const extension = extname(name);
	return `${basename(name, extension).slice(0, stemCharsMax)}-${number}${extension}`;
}

export class LibraryMerge {
	readonly home: string;
	readonly library: string;
	/** What the user should know about items that were merged. */
	readonly remarks: string[] = [];
	/** Why items stay in the home library. They are tried again at the next start. */
	readonly failures: Failure[] = [];
	#mergedCount = 0;
	#scratchCount = 0;
	#outage: Outage;
	readonly #device: number;

	constructor({ home, library, outage }: { readonly home: string; readonly library: string; readonly outage: Outage }) {
		this.home = home;
		this.library = library;
		this.#outage = outage;
		this.#device = statSync(library).dev;
	}

	get hasMerged(): boolean {
		return this.#mergedCount > 0;
	}

	/** Whether the item was made or changed in the home library during the outage. */
	isChanged(item: string, stamp = stampOf(join(this.home, item))): boolean {
		return this.#outage.stamps[item] !== stamp;
	}

	/** Whether the library lacks the item, or still has the version from which the home library's was made. */
	isReplaceable(item: string): boolean {
		const path = join(this.library, item);
		return !existsSync(path) || this.#outage.stamps[item] === stampOf(path);
	}

	/** The name in the library of what the home library calls `folder/name`. */
	nameOf(folder: string, name: string): string {
		return this.#outage.names[`${folder}/${name}`] ?? name;
	}

	hasName(item: string): boolean {
		return item in this.#outage.names;
	}

	recordName(item: string, name: string): void {
		this.#outage = { ...this.#outage, names: { ...this.#outage.names, [item]: name } };
		writeOutage(this.home, this.#outage);
	}

	/** One item that fails does not hold up the others. */
	async attempt(item: string, step: () => Promise<void>): Promise<void> {
		await step().catch((error: unknown) => void this.failures.push({ item, error }));
	}

	/** Merges each of the items that has changed, and then removes it from the home library. */
	async moveEach(items: readonly string[], merge: (item: string) => Promise<unknown>): Promise<void> {
		for (const item of items)
			await this.attempt(item, async () => {
				if (!this.isChanged(item)) return;
				await merge(item);
				await this.discard(item);
			});
	}

	/** Call before anything is removed from the home library. A mount point without its drive accepts files too. */
	confirmMerged(): void {
		if (statSync(this.library).dev !== this.#device)
			throw new QuorateError("not-here", `The drive of ${this.library} was disconnected again`);
		this.#mergedCount++;
	}

	/** The rename makes the removal atomic: the rest of a folder would look like new work. */
	async discard(item: string): Promise<void> {
		this.confirmMerged();
		if (!existsSync(join(this.home, item))) return;
		const discarded = await this.#scratchPath(this.home);
		await move(join(this.home, item), discarded);
		await remove(discarded, { recursive: true });
		writeOwnerRecord(this.home, item, null);
	}

	async #scratchPath(folder: string): Promise<string> {
		await makeFolder(join(folder, scratchName));
		return join(folder, scratchName, String(this.#scratchCount++));
	}

	async removeScratch(): Promise<void> {
		for (const folder of [this.home, this.library]) await remove(join(folder, scratchName), { recursive: true });
	}

	/** @returns the path of a copy on the library's drive, from where it can be moved into place */
	async stage(item: string): Promise<string> {
		const copy = await this.#scratchPath(this.library);
		await copyDurably(join(this.home, item), copy);
		return copy;
	}

	async #install(copy: string, target: string): Promise<void> {
		await makeFolder(dirname(target));
		// A rename replaces a file, but no folder.
		if (existsSync(target) && statSync(target).isDirectory()) await move(target, await this.#scratchPath(this.library));
		await renameDurably(copy, target);
	}

	/** Puts the item into the library under its own name, in place of what is there. */
	async replace(item: string): Promise<void> {
		await this.#install(await this.stage(item), join(this.library, item));
	}

	/** Puts the item into the library with its owner. If both sides have changed it, it gets another name. @returns its name */
	async place(item: string, options: PlaceOptions = {}): Promise<string> {
		const copy = await this.stage(item);
		await options.edit?.(copy);
		const stored = readOwnerRecord(this.home, item);
		const record = stored && { ...stored, owner: this.nameOf("learners", stored.owner) };
		const target = posix.join(options.folder ?? posix.dirname(item), posix.basename(item));
		const isReplacing = target === item && this.isReplaceable(item) && (options.mayReplace?.() ?? true);
		return this.#placeCopy(copy, target, { ...options, record, isReplacing });
	}

	async #placeCopy(copy: string, item: string, options: Placement): Promise<string> {
		const { record, isReplacing } = options;
		const ownName = posix.basename(item);
		for (let number = 1; number <= nameAttemptsMax; number++) {
			const name = number === 1 ? ownName : (options.numberedName?.(number) ?? addNumber(ownName, number));
			const candidate = posix.join(posix.dirname(item), name);
			const target = join(this.library, candidate);
			const known = readOwnerRecord(this.library, candidate);
			// Two learners can have the same file, and one learner's lessons can link to it under two ids.
			if (existsSync(target) && (known?.owner !== record?.owner || known?.id !== record?.id)) continue;
			if (!existsSync(target) || (number === 1 && isReplacing)) {
				// The record comes first, so that the item is never visible to others.
				writeOwnerRecord(this.library, candidate, record);
				options.prepare?.(name);
				await this.#install(copy, target);
				return name;
			}
			if (await haveSameContent(copy, target)) {
				await remove(copy, { recursive: true });
				return name;
			}
		}
		throw new QuorateError("usage", `There are already ${nameAttemptsMax} files with the name ${ownName}`);
	}

	unmergedPath(fileName: string): string {
		return join(this.library, unmergedName, fileName);
	}

	/** Keeps a version of which the library can use only one. @returns its path */
	async setAside(path: string, fileName: string): Promise<string> {
		const copy = await this.#scratchPath(this.library);
		await copyDurably(path, copy);
		return this.unmergedPath(
			await this.#placeCopy(copy, `${unmergedName}/${fileName}`, { record: null, isReplacing: false }),
		);
	}
}
