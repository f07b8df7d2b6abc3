/**
 * Saves the automatic marks of hand-ins (students' files) by content hash. A saved mark is final: another version of
 * Quorate might not be able to repeat the student's run, so only a correction of its question replaces it.
 *
 * Each process appends to its own file, so computers need no locks. A file's first line is a fingerprint of the answer
 * key, its second line has the digests of the key's questions, and every further line is one result.
 */

import { appendFileSync, existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import type { AssignmentKey } from "../../../teaching/assignment/assignment.ts";
import { isFinalResult, type MarkedHandIn, markedHandIn } from "../../../teaching/assignment/marked-hand-in.ts";
import { hashJson } from "../../batch/identity.ts";
import { privateFileMode } from "../../files/permissions.ts";
import { randomSuffix } from "../../files/random-suffix.ts";
import { parseCached } from "./cached-json.ts";
import { earliestSimulators } from "./earliest-simulators.ts";
import { createDigestUpgrader, digestKey, type KeyDigests, keyDigests } from "./key-digests.ts";

/** A marked hand-in, with the digests of the version of the answer key that marked it. */
export interface SavedResult {
	readonly result: MarkedHandIn;
	readonly digests: KeyDigests;
}

interface ResultsFile {
	readonly fingerprint: string;
	/** Those after the fingerprint. */
	readonly lines: readonly string[];
}

const parseResults = ({ lines }: ResultsFile): readonly MarkedHandIn[] =>
	lines.flatMap((line) => parseCached(line, markedHandIn) ?? []);

/** The legacy format 1 has one result for each path. Its files are read, never written. */
const isFormat1Name = (name: string): boolean => /^results(?:-\d+-of-\d+)?\.jsonl$/.test(name);
const isResultsName = (name: string): boolean => /^results(?:-.*)?\.jsonl$/.test(name);

const rankOf = (result: MarkedHandIn): number => Number(result.isMarked) + Number(isFinalResult(result));

export class SavedResults {
	readonly #folder: string;
	readonly #key: AssignmentKey;
	readonly #fingerprint: string;
	readonly #appendPath: string;
	#digests: KeyDigests | undefined;
	#upgradeDigests: ((stored: KeyDigests) => KeyDigests) | undefined;

	constructor(folder: string, key: AssignmentKey) {
		this.#folder = folder;
		this.#key = key;
		this.#fingerprint = hashJson(key);
		this.#appendPath = join(folder, `results-${this.#fingerprint.slice(0, 12)}-${randomSuffix()}.jsonl`);
	}

	get digests(): KeyDigests {
		this.#digests ??= digestKey(this.#key);
		return this.#digests;
	}

	/**
	 * By content hash: the results for exactly this key's questions and points, whichever release saved them. Those of a
	 * release that misread the key are left to `planMarking`, which keeps their points and checks them.
	 */
	read(): ReadonlyMap<string, MarkedHandIn> {
		const results = this.#readFiles(isResultsName)
			.filter((file) =>
				file.fingerprint === this.#fingerprint ? !this.#isMisread(file) : this.#hasSameQuestions(file),
			)
			.flatMap((file) => this.#resultsOf(file));
		return new Map(results.toSorted((a, b) => rankOf(a) - rankOf(b)).map((result) => [result.hash, result]));
	}

	/** By content hash: the marked results under all versions of the key, newest first. */
	readAll(): ReadonlyMap<string, readonly SavedResult[]> {
		const saved = this.#readFiles(isResultsName).flatMap((file) => {
			const digests = this.#digestsOf(file);
			if (digests === undefined) return [];
			return this.#resultsOf(file).flatMap((result) => (result.isMarked ? { result, digests } : []));
		});
		return Map.groupBy(saved.toReversed(), ({ result }) => result.hash);
	}

	/**
	 * Legacy results, whichever answer key produced them. Used to map a file path in a legacy texts.csv (the teacher's
	 * marks) to its content hash.
	 */
	format1Results(): readonly MarkedHandIn[] {
		return this.#readFiles(isFormat1Name).flatMap(parseResults);
	}

	add(result: MarkedHandIn): void {
		const header = existsSync(this.#appendPath) ? "" : `${this.#fingerprint}\n${JSON.stringify(this.digests)}`;
		appendFileSync(this.#appendPath, `${header}\n${JSON.stringify(result)}`, { mode: privateFileMode });
	}

	#isMisread(file: ResultsFile): boolean {
		const misread = new Set(this.digests.parts.flat(2).flatMap(({ misreadDigest }) => misreadDigest ?? []));
		return (
			misread.size > 0 &&
			this.#digestsOf(file)
				?.parts.flat(2)
				.some(({ digest }) => misread.has(digest)) === true
		);
	}

	#hasSameQuestions(file: ResultsFile): boolean {
		return canonicalJson(this.#digestsOf(file) ?? null) === canonicalJson(this.digests);
	}

	/** Undefined if the file is damaged, or has no digests and is of another key. */
	#digestsOf({ fingerprint, lines: [digestLine = ""] }: ResultsFile): KeyDigests | undefined {
		const stored = parseCached(digestLine, keyDigests);
		this.#upgradeDigests ??= createDigestUpgrader(this.#key);
		if (stored !== undefined) return this.#upgradeDigests(stored);
		// Formats 1 and 2 have no digests.
		const isThisKey = earliestSimulators.some(
			(simulator) => fingerprint === hashJson({ key: this.#key, ...simulator }),
		);
		return isThisKey ? this.digests : undefined;
	}

	/** Another assignment with the same questions may have used the folder. */
	#resultsOf(file: ResultsFile): readonly MarkedHandIn[] {
		return parseResults(file).filter(({ assignment, isMarked, flags }) =>
			assignment === this.#key.assignment.id ? isMarked || flags.every(({ kind }) => kind !== "assignment") : !isMarked,
		);
	}

	/** @returns the oldest file first, and this key's own files last */
	#readFiles(matchesName: (name: string) => boolean): readonly ResultsFile[] {
		const isOwn = ({ fingerprint }: ResultsFile): number => Number(fingerprint === this.#fingerprint);
		return (existsSync(this.#folder) ? readdirSync(this.#folder) : [])
			.filter(matchesName)
			.map((name) => join(this.#folder, name))
			.sort((a, b) => statSync(a).mtimeMs - statSync(b).mtimeMs)
			.map((path): ResultsFile => {
				const [fingerprint = "", ...lines] = readFileSync(path, "utf8").split("\n");
				return { fingerprint, lines };
			})
			.sort((a, b) => isOwn(a) - isOwn(b));
	}
}
