/**
 * Cache of the lab and lesson summaries and the thumbnails that the window lists, keyed by a hash of their source.
 * Computing all of them takes seconds, so the build precomputes the cache.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { sha256 } from "../files/hash.ts";

export const summariesFile = "file-summaries.json";

export interface SummarizedFile {
	readonly kind: "lab" | "lesson" | "topology";
	readonly id: string;
	readonly text: string;
}

export class FileSummaries {
	readonly #summaries: Map<string, unknown>;

	constructor(summaries: { readonly [digest: string]: unknown } = {}) {
		this.#summaries = new Map(Object.entries(summaries));
	}

	/** Loads the precomputed cache; empty when running from the sources. */
	static fromBuild(): FileSummaries {
		const moduleFolder = import.meta.dirname;
		const path = [join(moduleFolder, summariesFile), join(moduleFolder, "..", summariesFile)].find((candidate) =>
			existsSync(candidate),
		);
		return new FileSummaries(path === undefined ? {} : JSON.parse(readFileSync(path, "utf8")));
	}

	/** @param compute called on a cache miss; errors are not cached */
	getOrCompute<Summary>({ kind, id, text }: SummarizedFile, compute: () => Summary): Summary {
		const digest = Buffer.from(sha256(Buffer.from(JSON.stringify([kind, id, text])))).toString("hex");
		const cached = this.#summaries.get(digest);
		if (cached !== undefined) return cached as Summary;
		const summary = compute();
		this.#summaries.set(digest, summary);
		return summary;
	}

	toJSON(): { readonly [digest: string]: unknown } {
		return Object.fromEntries(this.#summaries);
	}
}
