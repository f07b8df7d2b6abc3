/**
 * The saved results of one part of a batch, from which it is resumed and merged. JSON Lines: a header, then
 * `[position, result]` for each job in order. The file is only appended to, each entry starts with its line break, and
 * readers skip every line that is not the next entry. A line torn by a killed process, or repeated by a second one,
 * therefore does no harm.
 */
import { closeSync, existsSync, fsyncSync, openSync, readSync, statSync, writeSync } from "node:fs";
import { count, type Infer, z } from "../../shared/encoding/schema.ts";
import { QuorateError } from "../../shared/errors.ts";
import { describeNewerFormat, updateAdvice } from "../../shared/newer-format.ts";
import { translateFileSystemError } from "../files/file-errors.ts";
import { writeFully } from "../files/output-file.ts";
import { batchIdentity, identityDifference } from "./identity.ts";

const journalFormat = 1;

const journalHeader = z
	.strictObject({
		format: z.literal(journalFormat),
		identity: batchIdentity,
		part: z.int().min(1),
		parts: z.int().min(1).max(99_999),
		/** Number of jobs in all parts together. */
		total: count,
		/** Anything that a merge needs besides the results. */
		details: z.unknown(),
	})
	.refine(({ part, parts }) => part <= parts);
export type JournalHeader = Infer<typeof journalHeader>;

/** A zod schema, or anything else that validates a result. */
export interface ResultSchema<Result> {
	safeParse(value: unknown): { readonly data?: Result };
}

const blockBytes = 16_384;
const lineBytesMax = 4_194_304;
const lineFeed = 10;

/** Keeps the file closed between blocks, so that a merge can read thousands of parts side by side. */
function readBlock(path: string, offset: number): Buffer {
	const file = openSync(path, "r");
	try {
		const block = Buffer.allocUnsafe(blockBytes);
		return block.subarray(0, readSync(file, block, 0, blockBytes, offset));
	} finally {
		closeSync(file);
	}
}

function parseLine(line: Buffer): unknown {
	try {
		return JSON.parse(line.toString("utf8"));
	} catch (error) {
		if (error instanceof SyntaxError) return undefined;
		throw error;
	}
}

/** Yields the value of each line; undefined for one that is not JSON. */
function* readJsonLines(path: string): Generator<unknown, void> {
	/** The line so far. Joining it after every block would take quadratic time. */
	let pieces: Buffer[] = [];
	let pieceBytes = 0;
	const takeLine = (): Buffer => {
		const line = Buffer.concat(pieces);
		pieces = [];
		pieceBytes = 0;
		return line;
	};
	for (let offset = 0; ;) {
		let block = readBlock(path, offset);
		if (block.length === 0) break;
		offset += block.length;
		// An overlong line counts as damaged at once, so that reading a header never scans a whole file.
		if (pieceBytes > lineBytesMax) {
			yield undefined;
			takeLine();
		}
		for (let end = block.indexOf(lineFeed); end >= 0; end = block.indexOf(lineFeed)) {
			pieces.push(block.subarray(0, end));
			yield parseLine(takeLine());
			block = block.subarray(end + 1);
		}
		pieces.push(block);
		pieceBytes += block.length;
	}
	yield parseLine(takeLine());
}

/** @returns undefined if the file does not start with a valid header */
export function readJournalHeader(path: string): JournalHeader | undefined {
	return journalHeader.safeParse(readJsonLines(path).next().value).data;
}

/** @throws QuorateError `usage` if a newer release wrote the file */
export function refuseNewerJournal(path: string, advice = updateAdvice): void {
	const version = z.object({ format: z.number() }).safeParse(readJsonLines(path).next().value).data?.format;
	if (version === undefined || version <= journalFormat) return;
	const problem = describeNewerFormat(version, { name: "journal format", versionMax: journalFormat });
	throw new QuorateError("usage", `${path} ${problem}`, { kept: "It was not changed.", advice });
}

/** Yields the results in order, up to the first that is missing. */
export function* readJournal<Result>(path: string, schema: ResultSchema<Result>): Generator<Result, void> {
	let position = 0;
	for (const line of readJsonLines(path)) {
		const result = Array.isArray(line) && line[0] === position ? schema.safeParse(line[1]).data : undefined;
		if (result === undefined) continue;
		position++;
		yield result;
	}
}

/** Counts the saved results. The last one tells whether the part has ended early. */
export function journalProgress<Result>(
	path: string,
	schema: ResultSchema<Result>,
): { readonly saved: number; readonly last: Result | undefined } {
	let saved = 0;
	let last: Result | undefined;
	for (last of readJournal(path, schema)) saved++;
	return { saved, last };
}

/** @returns whether the file has a header to continue from */
function canResume(path: string, header: JournalHeader): boolean {
	if (!existsSync(path)) return false;
	refuseNewerJournal(path, `${updateAdvice} Or use another --out, or --force to discard the file.`);
	const found = readJournalHeader(path);
	// The process was killed while it wrote the header.
	const headerText = JSON.stringify(header);
	if (
		found === undefined &&
		statSync(path).size < Buffer.byteLength(headerText) &&
		headerText.startsWith(readBlock(path, 0).toString("utf8"))
	)
		return false;
	const isSamePart = found?.part === header.part && found.parts === header.parts;
	const difference =
		found === undefined
			? null
			: (identityDifference(found.identity, header.identity) ?? (isSamePart ? null : "another --part"));
	if (found !== undefined && difference === null) return true;
	const problem =
		found === undefined
			? "is damaged, or was not written by this version of Quorate"
			: `has results that were made with ${difference}`;
	throw new QuorateError("usage", `${path} ${problem}`, {
		kept: "It was not changed.",
		advice: "Use another --out, or --force to discard it and start again.",
	});
}

export class JournalWriter<Result> {
	/** The results that the file had when it was opened. */
	readonly resumed: ReturnType<typeof journalProgress<Result>>;
	readonly #path: string;
	readonly #file: number;
	#position: number;

	/**
	 * Continues the file if it belongs to the same batch and part, or else creates it.
	 * @throws QuorateError `usage` if the file belongs to another batch and `canReplace` is false
	 */
	constructor(
		path: string,
		header: JournalHeader,
		{ schema, canReplace }: { readonly schema: ResultSchema<Result>; readonly canReplace: boolean },
	) {
		let isResumed = false;
		try {
			isResumed = canResume(path, header);
		} catch (error) {
			if (!canReplace || !(error instanceof QuorateError)) throw error;
		}
		this.#path = path;
		this.resumed = isResumed ? journalProgress(path, schema) : { saved: 0, last: undefined };
		this.#position = this.resumed.saved;
		if (!isResumed) closeSync(openSync(path, "w"));
		this.#file = openSync(path, "a");
		if (!isResumed) this.#write(JSON.stringify(header));
	}

	/** Results must be appended in order. @throws QuorateError `disk-full` */
	append(result: Result): void {
		this.#write(`\n${JSON.stringify([this.#position++, result])}`);
	}

	close(): void {
		fsyncSync(this.#file);
		closeSync(this.#file);
	}

	#write(text: string): void {
		try {
			writeFully(Buffer.from(text), (bytes, offset) => writeSync(this.#file, bytes, offset));
		} catch (error) {
			const { code, message } = translateFileSystemError(error, this.#path) ?? (error as QuorateError);
			if (code !== "disk-full") throw error;
			throw new QuorateError(code, message, {
				kept: "The finished runs are saved.",
				advice: "Free some space, then give the same command again.",
			});
		}
	}
}
