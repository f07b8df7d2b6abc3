/**
 * Caches the automatic marks of hand-ins (students' files) by content hash, so that marking can be resumed and sharded.
 * Each process appends to its own file, so computers need no locks. A file's first line is a fingerprint of the answer
 * key and the simulator version.
 */

import { appendFileSync, existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import type { AssignmentKey } from "../../shared/assignment/assignment.ts";
import { type MarkedHandIn, markedHandIn } from "../../shared/assignment/marked-hand-in.ts";
import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import { simulatorVersions } from "../batch/identity.ts";
import { sha256Hex } from "../files/hash.ts";
import { randomSuffix } from "../files/random-suffix.ts";
import { parseCached } from "./cached-json.ts";

/** The legacy format 1 has one result for each path. Its files are read, never written. */
const format1NamePattern = /^results(?:-\d+-of-\d+)?\.jsonl$/;

export class ResultCache {
	readonly #folder: string;
	readonly #fingerprint: string;
	readonly #fileNamePrefix: string;
	readonly #appendPath: string;

	constructor(folder: string, key: AssignmentKey) {
		this.#folder = folder;
		this.#fingerprint = sha256Hex(canonicalJson({ key, ...simulatorVersions() }));
		this.#fileNamePrefix = `results-${this.#fingerprint.slice(0, 12)}-`;
		this.#appendPath = join(folder, `${this.#fileNamePrefix}${randomSuffix()}.jsonl`);
	}

	/**
	 * Results by content hash. A result that may be due to a resource limit or a version mismatch is not final, and is
	 * recomputed.
	 */
	read(): ReadonlyMap<string, { readonly result: MarkedHandIn; readonly isFinal: boolean }> {
		const legacy = this.#load((name) => format1NamePattern.test(name), this.#fingerprint).map((result) => ({
			result,
			isFinal: result.flags.length === 0,
		}));
		const current = this.#load((name) => name.startsWith(this.#fileNamePrefix), this.#fingerprint).map((result) => ({
			result,
			isFinal: result.isMarked && !result.flags.some(({ kind }) => kind === "failed" || kind === "version"),
		}));
		const rank = ({ result, isFinal }: (typeof legacy)[number]): number => Number(result.isMarked) + Number(isFinal);
		return new Map(
			[...legacy, ...current].sort((a, b) => rank(a) - rank(b)).map((entry) => [entry.result.hash, entry]),
		);
	}

	/**
	 * Legacy results, whichever answer key produced them. Used to map a file path in a legacy texts.csv (the teacher's
	 * marks) to its content hash.
	 */
	format1Results(): readonly MarkedHandIn[] {
		return this.#load((name) => format1NamePattern.test(name), null);
	}

	add(result: MarkedHandIn): void {
		appendFileSync(
			this.#appendPath,
			`${existsSync(this.#appendPath) ? "" : this.#fingerprint}\n${JSON.stringify(result)}`,
		);
	}

	#load(matchesName: (name: string) => boolean, fingerprint: string | null): readonly MarkedHandIn[] {
		const paths = (existsSync(this.#folder) ? readdirSync(this.#folder) : [])
			.filter(matchesName)
			.map((name) => join(this.#folder, name));
		return paths
			.sort((a, b) => statSync(a).mtimeMs - statSync(b).mtimeMs)
			.flatMap((path) => {
				const [firstLine, ...lines] = readFileSync(path, "utf8").split("\n");
				return fingerprint === null || firstLine === fingerprint
					? lines.flatMap((line) => parseCached(line, markedHandIn) ?? [])
					: [];
			});
	}
}
