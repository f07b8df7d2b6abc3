/**
 * Parses YAML for editing, and finds the source ranges of its values. Offsets refer to the normalised text, as in the
 * compiler. Pure.
 */

import { isMap, isScalar, isSeq, type Node, parseDocument, type YAMLMap, type YAMLSeq } from "yaml";
import type { PlainValue } from "../../shared/codec.ts";
import { readLabSource } from "../../shared/lab/lab-source.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { parserOptions } from "../../shared/lab/source.ts";
import { repairLabText } from "../../shared/lab/text-repair.ts";
import { findIgnoringCase } from "../../shared/text/nearest.ts";
import { type NormalisedText, normaliseText } from "../../shared/text/typed-text.ts";
import type { TextRange } from "../model.ts";
import { asList, isRawMap } from "../raw-data.ts";

export type Collection = YAMLMap | YAMLSeq;

export interface YamlTree extends NormalisedText {
	readonly root: YAMLMap;
	readonly data: PlainValue;
}

/** A map entry or a list item. Its range starts at the key or dash, and ends with the value, before any comment. */
export interface Slot extends TextRange {
	readonly parent: Collection;
	readonly index: number;
	readonly segment: string | number;
	/** Undefined if the value is omitted. */
	readonly node: Node | undefined;
	/** The offset after the colon or dash; for items without either, the offset at which a value goes. */
	readonly markerEnd: number;
}

export const isCollection = (node: unknown): node is Collection => isMap(node) || isSeq(node);
export const isBlock = (node: unknown): node is Collection => isCollection(node) && node.flow !== true;
export const startOf = (node: Node): number => node.range?.[0] ?? 0;
export const lineStart = (text: string, offset: number): number =>
	offset === 0 ? 0 : text.lastIndexOf("\n", offset - 1) + 1;
export const columnOf = (text: string, offset: number): number => offset - lineStart(text, offset);

/** The offset of the next line break, or the end of the text. */
export function lineEnd(text: string, offset: number): number {
	const end = text.indexOf("\n", offset);
	if (end < 0) return text.length;
	return end > offset && text[end - 1] === "\r" ? end - 1 : end;
}

function toData(node: unknown): PlainValue {
	if (isSeq(node)) return node.items.map(toData);
	if (isMap(node)) return Object.fromEntries(node.items.map(({ key, value }) => [String(toData(key)), toData(value)]));
	return isScalar(node) ? (node.value as PlainValue) : null;
}

/** Spells keys as the compiler has read them, such as `nodes` for `Nodes`. */
function adoptKeys(node: unknown, read: PlainValue | undefined): void {
	if (isSeq(node)) for (const [index, item] of node.items.entries()) adoptKeys(item, asList(read)[index]);
	if (!isMap(node) || !isRawMap(read)) return;
	for (const { key, value } of node.items) {
		if (!isScalar(key) || typeof key.value !== "string") continue;
		const written = key.value;
		const meant = Object.hasOwn(read, written) ? written : (findIgnoringCase(written, Object.keys(read)) ?? written);
		key.value = meant;
		adoptKeys(value, read[meant]);
	}
}

function parseTree(original: string): YamlTree | undefined {
	const { data } = readLabSource(original, "");
	if (!isRawMap(data)) return undefined;
	const { text: normalised, originalOffset } = normaliseText(original);
	const text = repairLabText(normalised);
	const root = parseDocument(text, { ...parserOptions, keepSourceTokens: true }).contents as YAMLMap;
	adoptKeys(root, data);
	return { text, originalOffset, root, data: toData(root) };
}

/** An edit reads its result, and the outline and the next edit then read the same text. */
let lastRead: { readonly original: string; readonly tree: YamlTree | undefined } | undefined;

/**
 * Applies the compiler's limits and its repairs of slips. Callers share the tree, and must not change it.
 * @returns undefined unless the text is a readable map
 */
export function readTree(original: string): YamlTree | undefined {
	if (lastRead?.original !== original) lastRead = { original, tree: parseTree(original) };
	return lastRead.tree;
}

function presentNode(value: unknown): Node | undefined {
	const isOmitted = value === null || (isScalar(value) && value.range?.[0] === value.range?.[1]);
	return isOmitted ? undefined : (value as Node);
}

/** The end of a value's content. The parser's ranges of block values include trailing comments and blank lines. */
export function endOf(text: string, node: Node): number {
	if (isBlock(node)) return slotAt(text, node, node.items.length - 1).to;
	let end = node.range?.[1] ?? 0;
	while (end > startOf(node) && /\s/.test(text[end - 1] as string)) end--;
	return end;
}

function dashOffset(list: YAMLSeq, index: number): number | undefined {
	if (list.srcToken?.type !== "block-seq") return undefined;
	return list.srcToken.items[index]?.start.find(({ type }) => type === "seq-item-ind")?.offset;
}

function slotAt(text: string, parent: Collection, index: number): Slot {
	if (isSeq(parent)) {
		const node = presentNode(parent.items[index]);
		const dash = dashOffset(parent, index);
		const from = dash ?? startOf(parent.items[index] as Node);
		const markerEnd = dash === undefined ? from : dash + 1;
		return {
			parent,
			index,
			segment: index,
			node,
			from,
			markerEnd,
			to: node === undefined ? markerEnd : endOf(text, node),
		};
	}
	const { key, value } = parent.items[index] as { readonly key: Node; readonly value: unknown };
	const node = presentNode(value);
	const keyEnd = key.range?.[1] ?? 0;
	const markerEnd = value === null ? keyEnd : text.indexOf(":", keyEnd) + 1;
	return {
		parent,
		index,
		segment: String(toData(key)),
		node,
		from: startOf(key),
		markerEnd,
		to: node === undefined ? markerEnd : endOf(text, node),
	};
}

export function slotsOf(text: string, node: unknown): readonly Slot[] {
	return isCollection(node) ? node.items.map((_, index) => slotAt(text, node, index)) : [];
}

/** The slots along `path`, as far as they exist. */
export function slotsAlong({ text, root }: YamlTree, path: Path): readonly Slot[] {
	const slots: Slot[] = [];
	let node: Node | undefined = root;
	for (const segment of path) {
		let index = -1;
		if (isMap(node)) index = node.items.findLastIndex(({ key }) => String(toData(key)) === segment);
		else if (isSeq(node) && typeof segment === "number" && node.items[segment] !== undefined) index = segment;
		if (index < 0) break;
		const slot = slotAt(text, node as Collection, index);
		slots.push(slot);
		node = slot.node;
	}
	return slots;
}

/** Converts a range to offsets in the original text. */
export function originalRange({ originalOffset }: YamlTree, { from, to }: TextRange): TextRange {
	return { from: originalOffset(from), to: to > from ? originalOffset(to - 1) + 1 : originalOffset(from) };
}
