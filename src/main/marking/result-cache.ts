/**
 * Caches the automatic marks of hand-ins (students' files) by content hash, so that marking can be resumed and sharded.
 * Each process appends to its own file, so computers need no locks. A file's first line is a fingerprint of the answer
 * key and of the versions of the simulator and the wording. Its second line has the digests of the key's questions.
 */

import { appendFileSync, existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import type { AssignmentKey } from "../../application/assignment/assignment.ts";
import { isTemporaryFlag, type MarkedHandIn, markedHandIn } from "../../application/assignment/marked-hand-in.ts";
import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import { simulatorVersions } from "../batch/identity.ts";
import { sha256Hex } from "../files/hash.ts";
import { randomSuffix } from "../files/random-suffix.ts";
import { parseCached } from "./cached-json.ts";
import { digestKey, type KeyDigests, keyDigests, wordingVersions } from "./key-digests.ts";

/** A final result under another version of the answer key. */
export interface EarlierResult {
	readonly result: MarkedHandIn;
	readonly digests: KeyDigests;
}

const isFinalResult = ({ isMarked, flags }: MarkedHandIn): boolean => isMarked && !flags.some(isTemporaryFlag);

const parseResults = (lines: readonly string[]): readonly MarkedHandIn[] =>
	lines.flatMap((line) => parseCached(line, markedHandIn) ?? []);

const isResultsFile = (name: string): boolean => /^results-.*\.jsonl$/.test(name);

/** The legacy format 1 has one result for each path. Its files are read, never written. */
const format1NamePattern = /^results(?:-\d+-of-\d+)?\.jsonl$/;

export class ResultCache {
	readonly #folder: string;
	readonly #key: AssignmentKey;
	#digests: KeyDigests | undefined;
	readonly #fingerprint: string;
	/** Of release 005b8fab, whose results have the same marks but word some answers differently. Null: not read. */
	readonly #formerFingerprint: string | null;
	readonly #fileNamePrefix: string;
	readonly #appendPath: string;

	/** @param isMerge whether the hand-ins are absent, so that results in a former wording must do */
	constructor(folder: string, key: AssignmentKey, isMerge = false) {
		this.#folder = folder;
		this.#key = key;
		this.#fingerprint = sha256Hex(canonicalJson({ key, wordingVersions, ...simulatorVersions() }));
		this.#formerFingerprint = isMerge ? sha256Hex(canonicalJson({ key, ...simulatorVersions() })) : null;
		this.#fileNamePrefix = `results-${this.#fingerprint.slice(0, 12)}-`;
		this.#appendPath = join(folder, `${this.#fileNamePrefix}${randomSuffix()}.jsonl`);
	}

	/**
	 * Results by content hash. A result that may be due to a resource limit or a version mismatch is not final, and is
	 * recomputed.
	 */
	read(): ReadonlyMap<string, { readonly result: MarkedHandIn; readonly isFinal: boolean }> {
		const former = this.#formerFingerprint === null ? [] : this.#load(isResultsFile, this.#formerFingerprint);
		const current = this.#load((name) => name.startsWith(this.#fileNamePrefix), this.#fingerprint);
		const entries = [...former, ...current].map((result) => ({ result, isFinal: isFinalResult(result) }));
		const rank = ({ result, isFinal }: (typeof entries)[number]): number => Number(result.isMarked) + Number(isFinal);
		return new Map(entries.sort((a, b) => rank(a) - rank(b)).map((entry) => [entry.result.hash, entry]));
	}

	/**
	 * Legacy results, whichever answer key produced them. Used to map a file path in a legacy texts.csv (the teacher's
	 * marks) to its content hash.
	 */
	format1Results(): readonly MarkedHandIn[] {
		return this.#load((name) => format1NamePattern.test(name), null);
	}

	get digests(): KeyDigests {
		this.#digests ??= digestKey(this.#key);
		return this.#digests;
	}

	/** By content hash: the newest result under a key that differs from this one only by corrections. */
	readEarlier(): ReadonlyMap<string, EarlierResult> {
		const earlier = new Map<string, EarlierResult>();
		const isOtherKey = (name: string): boolean => isResultsFile(name) && !name.startsWith(this.#fileNamePrefix);
		for (const [, secondLine = "", ...lines] of this.#readFiles(isOtherKey)) {
			const digests = parseCached(secondLine, keyDigests);
			if (digests?.base !== this.digests.base) continue;
			for (const result of parseResults(lines).filter(isFinalResult)) earlier.set(result.hash, { result, digests });
		}
		return earlier;
	}

	add(result: MarkedHandIn): void {
		const header = existsSync(this.#appendPath) ? "" : `${this.#fingerprint}\n${JSON.stringify(this.digests)}`;
		appendFileSync(this.#appendPath, `${header}\n${JSON.stringify(result)}`);
	}

	#load(matchesName: (name: string) => boolean, fingerprint: string | null): readonly MarkedHandIn[] {
		return this.#readFiles(matchesName).flatMap(([firstLine, ...lines]) =>
			fingerprint === null || firstLine === fingerprint ? parseResults(lines) : [],
		);
	}

	/** @returns the lines of each file, oldest file first */
	#readFiles(matchesName: (name: string) => boolean): readonly (readonly string[])[] {
		return (existsSync(this.#folder) ? readdirSync(this.#folder) : [])
			.filter(matchesName)
			.map((name) => join(this.#folder, name))
			.sort((a, b) => statSync(a).mtimeMs - statSync(b).mtimeMs)
			.map((path) => readFileSync(path, "utf8").split("\n"));
	}
}
