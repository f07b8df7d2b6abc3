/**
 * Parses YAML into plain data and reports problems at source locations. Lab files are untrusted: size, depth and value
 * count are bounded, and aliases, tags and `__proto__` are rejected, so the result is a plain tree. Independent of the
 * lab format. Pure.
 */
import {
	type Document,
	isAlias,
	isMap,
	isScalar,
	isSeq,
	Lexer,
	type Node,
	type Pair,
	parseDocument,
	type Scalar,
} from "yaml";
import type { PlainValue } from "../codec.ts";
import { findTypo, isAmbiguousNumber, normaliseLineEnds, normaliseText, type Typo } from "../text/typed-text.ts";
import type { ProblemCause, ProblemContent } from "./problem-cause.ts";
import { type Path, Problems, type SourceLocation, type SourceRange } from "./problems.ts";
import { controlTokens, scalarMarker } from "./text-repair.ts";
import { findCommaInList, findDecimalComma, findTypoInLine, yamlAdvice } from "./yaml-hints.ts";

const labCharsMax = 1_048_576;
const depthMax = 32;
const rangeCharsMax = 2_000;
const valuesMax = 50_000;
/** Counts punctuation and line breaks too; the parser is slow on garbage with many tokens. */
const tokensMax = 200_000;

type Fields = { [key: string]: PlainValue };

export interface LabSource {
	readonly data: PlainValue;
	readonly problems: Problems;
	/** Adds a problem at a value; at its nearest parent if the value is missing. */
	report(path: Path, message: string, cause?: ProblemCause): void;
	/** Adds a problem at the key of a map entry. */
	reportKey(path: Path, key: string, message: string, cause?: ProblemCause): void;
	/** Adds a problem at an offset within a string value, or at the value's start if its source text differs. */
	reportWithin(path: Path, text: string, position: number, message: string, cause?: ProblemCause): void;
}

export interface FileSource extends LabSource {
	/** Likely mistakes that do not stop the lab from running. */
	readonly warnings: Problems;
	/** The range of a value; if it is missing, the first line of its nearest parent. */
	locate(path: Path): SourceRange;
	/** The range of the word at an offset within a string value, or of the whole value if its source text differs. */
	locateWithin(path: Path, text: string, position: number): SourceRange;
}

interface ExceededLimit {
	readonly at: number;
	readonly message: string;
}

/** Uses the lexer to detect input so deep or large that parsing would be slow or overflow the stack. */
function findExceededLimit(text: string): ExceededLimit | undefined {
	let flowDepth = 0;
	let blockDepth = 0;
	let scalarCount = 0;
	let tokenCount = 0;
	let at = 0;
	for (const token of new Lexer().lex(text)) {
		tokenCount++;
		if (token === "[" || token === "{") flowDepth++;
		else if (token === "]" || token === "}") flowDepth--;
		else if (token === "-" || token === "?") blockDepth++;
		else if (token === "\n" || token === "\r\n") blockDepth = 0;
		else if (token === scalarMarker) scalarCount++;
		if (flowDepth > depthMax || blockDepth > depthMax)
			return { at, message: `values are nested deeper than ${depthMax} levels` };
		if (tokenCount > tokensMax) return { at, message: `the file has more than ${tokensMax} tokens` };
		if (scalarCount > valuesMax) return { at, message: `the file has more than ${valuesMax} values` };
		if (!controlTokens.includes(token)) at += token.length;
	}
	return undefined;
}

/** Longer values are prose, where typographic characters are legitimate. */
const typoCheckCharsMax = 200;

/** Finds a probably mistyped character in a rejected value. */
function findTypoInValue(text: string, node: Node | null, isInMap: boolean): Typo | undefined {
	if (!isScalar(node) || !node.range) return undefined;
	const [start, end] = node.range;
	if (end - start > typoCheckCharsMax) return undefined;
	// Within { } a comma ends the value: `{ latency: 1,5ms }` has a latency of 1.
	const decimalSuffix = isInMap ? /^,\d\w*/.exec(text.slice(end, end + typoCheckCharsMax)) : null;
	const typo = findTypo(text.slice(start, end) + (decimalSuffix?.[0] ?? ""));
	return typo && { at: start + typo.at, message: typo.message };
}

class Reader {
	readonly #text: string;
	readonly #problems: Problems;
	#valueCount = 0;

	constructor(text: string, problems: Problems) {
		this.#text = text;
		this.#problems = problems;
	}

	read(node: Node | null, fallbackOffset: number, depth: number): PlainValue {
		if (node === null) return null;
		const offset = node.range?.[0] ?? fallbackOffset;
		if (++this.#valueCount > valuesMax)
			return this.#reject(
				offset,
				this.#valueCount === valuesMax + 1 ? `the file has more than ${valuesMax} values` : undefined,
			);
		if (depth > depthMax) return this.#reject(offset, `values are nested deeper than ${depthMax} levels`);
		if (isAlias(node))
			return this.#reject(offset, "aliases (*) are not supported; repeat the value, or use a parameter");
		if ("anchor" in node && node.anchor !== undefined)
			return this.#reject(offset, "anchors (&) are not supported; repeat the value, or use a parameter");
		if (node.tag !== undefined) return this.#reject(offset, `tags (${node.tag}) are not supported`);
		if (isScalar(node)) return this.#readScalar(node, offset);
		if (isSeq(node)) return node.items.map((item) => this.read(item as Node | null, offset, depth + 1));
		if (isMap(node)) return this.#readMap(node.items as Pair<Node, Node | null>[], offset, depth);
		return this.#reject(offset, "expected a value, a list or a map");
	}

	#readScalar({ value, source }: Scalar, offset: number): PlainValue {
		if (typeof value === "number" && source !== undefined && isAmbiguousNumber(source))
			return this.#reject(
				offset,
				`"${source}" can mean ${value} or ${source.replaceAll(".", "")}; write it without a point`,
			);
		if (typeof value === "string" || typeof value === "boolean" || value === null) return value;
		if (typeof value === "number" && Number.isFinite(value)) return value;
		return this.#reject(offset, "expected a text, a finite number, true or false");
	}

	#readMap(pairs: readonly Pair<Node, Node | null>[], fallbackOffset: number, depth: number): PlainValue {
		const fields: Fields = {};
		for (const { key, value } of pairs) {
			const offset = key?.range?.[0] ?? fallbackOffset;
			const comma = value === null ? findDecimalComma(this.#text, offset) : undefined;
			if (comma !== undefined) this.#reject(comma.at, comma.message);
			else if (!isScalar(key) || typeof key.value !== "string" || key.tag !== undefined || key.anchor !== undefined)
				this.#reject(offset, "expected a word as key");
			else if (key.value === "__proto__") this.#reject(offset, "__proto__ cannot be a key");
			else if (Object.hasOwn(fields, key.value)) this.#reject(offset, `duplicate key "${key.value}"`);
			else fields[key.value] = this.read(value, offset, depth + 1);
		}
		return fields;
	}

	#reject(offset: number, message: string | undefined): null {
		if (message !== undefined) this.#problems.add(offset, message);
		return null;
	}
}

function findPair(node: unknown, key: string): Pair<Node, Node | null> | undefined {
	if (!isMap(node)) return undefined;
	const pairs = node.items as Pair<Node, Node | null>[];
	const exact = pairs.find((pair) => isScalar(pair.key) && pair.key.value === key);
	return (
		exact ?? pairs.find((pair) => isScalar(pair.key) && String(pair.key.value).toLowerCase() === key.toLowerCase())
	);
}

/** Start offset of the value at `path`, or of its nearest existing parent. */
function locatePath(root: Node | null, path: Path): { readonly offset: number; readonly node: Node | null } {
	let node = root;
	let offset = root?.range?.[0] ?? 0;
	for (const segment of path) {
		const pair = typeof segment === "string" ? findPair(node, segment) : undefined;
		const child =
			pair !== undefined
				? pair.value
				: isSeq(node) && typeof segment === "number"
					? ((node.items[segment] ?? undefined) as Node | undefined)
					: undefined;
		if (child === undefined && pair === undefined) return { offset, node: null };
		offset = child?.range?.[0] ?? pair?.key.range?.[0] ?? offset;
		node = child ?? null;
	}
	return { offset, node };
}

/** Line and column of an offset in the original text. */
function locationOf(original: string, at: number): SourceLocation {
	const offset = Math.min(at, original.length);
	const before = normaliseLineEnds(original.slice(0, offset + 1)).slice(0, offset);
	return { offset, line: before.split("\n").length, column: offset - before.lastIndexOf("\n") };
}

/**
 * The end of a node that starts at `offset`. A map or list of several lines ends with its first line, so that editors
 * mark little.
 */
function endOf(text: string, offset: number, node: Node | null): number {
	const source = text.slice(offset, Math.min(node?.range?.[1] ?? text.length, offset + rangeCharsMax));
	return offset + (isScalar(node) ? source : (source.split("\n", 1)[0] as string)).trimEnd().length;
}

export const parserOptions = {
	// The reader detects duplicate keys itself, because the parser's check is quadratic.
	prettyErrors: false,
	uniqueKeys: false,
	version: "1.2",
	schema: "core",
	merge: false,
	resolveKnownTags: false,
} as const;

type Repair = (text: string) => string;
type ParsedText = { readonly text: string; readonly document: Document.Parsed } | ExceededLimit;

const withoutRepair: Repair = (text) => text;

function parseText(normalised: string, repair: Repair): ParsedText {
	const limitBeforeRepair = findExceededLimit(normalised);
	const text = limitBeforeRepair === undefined ? repair(normalised) : normalised;
	const exceededLimit = text === normalised ? limitBeforeRepair : findExceededLimit(text);
	return exceededLimit ?? { text, document: parseDocument(text, parserOptions) };
}

const cachedTextsMax = 4;
const cachedCharsMax = 20_000;
/** Most recently used first. */
let cachedTexts: readonly { readonly normalised: string; readonly repair: Repair; readonly parsed: ParsedText }[] = [];

/**
 * Parsing is most of a compilation, and lessons, sweeps and design tests compile one text with many overrides. The
 * result is shared, so it must not be changed.
 */
function parseCached(normalised: string, repair: Repair): ParsedText {
	if (normalised.length > cachedCharsMax) return parseText(normalised, repair);
	const cached = cachedTexts.find((entry) => entry.normalised === normalised && entry.repair === repair);
	const entry = cached ?? { normalised, repair, parsed: parseText(normalised, repair) };
	cachedTexts = [entry, ...cachedTexts.filter((other) => other !== entry)].slice(0, cachedTextsMax);
	return entry.parsed;
}

/**
 * Parses the text. Unreadable values become null and are reported in `problems`.
 * @param original the file's text, before normalisation
 * @param fileName for messages only
 * @param repair corrects the normalised text without changing its length
 */
export function readSource(original: string, fileName: string, repair: Repair = withoutRepair): FileSource {
	const { text: normalised, originalOffset } = normaliseText(original);
	const locateOffset = (offset: number): SourceLocation => locationOf(original, originalOffset(offset));
	const lists = { problems: new Problems(fileName, locateOffset), warnings: new Problems(fileName, locateOffset) };
	const { problems } = lists;
	const reject = (offset: number, message: string): FileSource => {
		problems.add(offset, message);
		return { data: null, ...lists, ...createReporter("", null, problems) };
	};
	if (original.length > labCharsMax) return reject(0, `the file is longer than ${labCharsMax} characters`);
	if (normalised.trim() === "") return reject(0, "the file is empty");
	const parsed = parseCached(normalised, repair);
	if (!("document" in parsed)) return reject(parsed.at, parsed.message);
	const { text, document } = parsed;
	// Report only the first error; later ones are usually follow-on errors.
	const [firstError] = [...document.errors, ...document.warnings];
	if (firstError !== undefined) {
		const [at, endOffset] = firstError.pos;
		const typo = findTypoInLine(text, at);
		if (typo !== undefined) problems.add(typo.at, typo.message);
		else problems.add(at, `the YAML cannot be read: ${firstError.message}${yamlAdvice(text, at)}`, { endOffset });
	}
	const root = document.contents as Node | null;
	const data = document.errors.length > 0 ? null : new Reader(text, problems).read(root, 0, 0);
	return { data, ...lists, ...createReporter(text, root, problems) };
}

function createReporter(
	text: string,
	root: Node | null,
	problems: Problems,
): Omit<FileSource, "data" | "problems" | "warnings"> {
	const add = (range: SourceRange, { message, cause }: ProblemContent, typo: Typo | undefined): void => {
		if (typo === undefined || message.includes(typo.message))
			problems.add(typo?.at ?? range.offset, message, { ...range, cause });
		else
			problems.add(typo.at, `${message} (${typo.message})`, {
				...range,
				endOffset: Math.max(range.endOffset, typo.at + 1),
				cause,
				typo: typo.message,
			});
	};
	const locate = (path: Path): SourceRange => {
		const { offset, node } = locatePath(root, path);
		return { offset, endOffset: endOf(text, offset, node), path };
	};
	const locateWithin = (path: Path, valueText: string, position: number): SourceRange => {
		const { offset, node } = locatePath(root, path);
		const start = offset + (isScalar(node) && (node.type === "QUOTE_DOUBLE" || node.type === "QUOTE_SINGLE") ? 1 : 0);
		if (!text.startsWith(valueText, start)) return locate(path);
		return { offset: start + position, endOffset: start + position + valueText.slice(position).search(/\s|$/), path };
	};
	return {
		locate,
		locateWithin,
		report(path, message, cause) {
			const { node } = locatePath(root, path);
			const isItem = typeof path.at(-1) === "number";
			const list = isItem && !isSeq(node) ? locatePath(root, path.slice(0, -1)).node : node;
			add(locate(path), { message, cause }, findTypoInValue(text, node, !isItem) ?? findCommaInList(text, list, node));
		},
		reportKey(path, key, message, cause) {
			const parent = locatePath(root, path);
			const node = findPair(parent.node, key)?.key ?? null;
			const offset = node?.range?.[0] ?? parent.offset;
			add(
				{ offset, endOffset: endOf(text, offset, node), path: [...path, key] },
				{ message, cause },
				findTypoInValue(text, node, false),
			);
		},
		reportWithin(path, valueText, position, message, cause) {
			const range = locateWithin(path, valueText, position);
			const list = typeof path.at(-1) === "number" ? locatePath(root, path.slice(0, -1)).node : null;
			add(range, { message, cause }, findCommaInList(text, list, locatePath(root, path).node));
		},
	};
}
