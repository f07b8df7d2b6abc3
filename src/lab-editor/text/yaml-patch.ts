/**
 * Computes the smallest text changes that replace, insert, remove or move one slot of a YAML tree. Serialising the
 * document again would reformat lines that the user did not touch. Changes are ascending, and in the tree's normalised
 * offsets. Pure.
 */
import { isMap, isScalar, isSeq } from "yaml";
import type { PlainValue } from "../../shared/codec.ts";
import type { TextChange, TextRange } from "../model.ts";
import { formatInline, type Indentation, itemLines, nestedLines, pairLines, prefersBlock } from "./yaml-format.ts";
import {
	type Collection,
	columnOf,
	endOf,
	isBlock,
	isCollection,
	lineEnd,
	lineStart,
	type Slot,
	slotsOf,
	startOf,
	type YamlTree,
} from "./yaml-tree.ts";

const insertion = (at: number, insert: string): TextChange => ({ from: at, to: at, insert });
const deletion = (from: number, to: number): TextChange => ({ from, to, insert: "" });
const startsLine = (text: string, offset: number): boolean => text.slice(lineStart(text, offset), offset).trim() === "";
const lineBreakOf = (text: string): string => /\r?\n/.exec(text)?.[0] ?? "\n";

/** Follows the file's first block list. */
function indentationOf({ text, root }: YamlTree): Indentation {
	const section = slotsOf(text, root).find(({ node }) => isSeq(node) && isBlock(node));
	const first = slotsOf(text, section?.node)[0];
	const list =
		section === undefined || first === undefined ? 2 : columnOf(text, first.from) - columnOf(text, section.from);
	return { list, map: Math.max(2, list) };
}

/** Each line after a line break and the indentation of `offset`. */
function onNewLines(text: string, offset: number, lines: readonly string[]): string {
	const prefix = lineBreakOf(text) + " ".repeat(columnOf(text, offset));
	return lines.map((line) => (line === "" ? lineBreakOf(text) : prefix + line)).join("");
}

/** Deletes whole lines together with the line break before them, so that a missing final line break stays missing. */
function deleteLines(text: string, { from, to }: TextRange): TextChange {
	const start = lineStart(text, from);
	if (start === 0) return deletion(0, text.indexOf("\n", to) + 1 || text.length);
	return deletion(start - (text[start - 2] === "\r" ? 2 : 1), lineEnd(text, to));
}

export function replaceValue(tree: YamlTree, slot: Slot, value: PlainValue): readonly TextChange[] {
	const { text } = tree;
	const { parent, node, markerEnd, to } = slot;
	const inline = formatInline(value, { isInFlow: !isBlock(parent), quoting: isScalar(node) ? node.type : undefined });
	const isEmpty = node === undefined || (isCollection(node) && /^[[{] *[\]}]$/.test(text.slice(startOf(node), to)));
	if (isEmpty && isMap(parent) && isBlock(parent) && prefersBlock(value))
		return [
			deletion(markerEnd, to),
			insertion(lineEnd(text, to), onNewLines(text, slot.from, nestedLines(value, indentationOf(tree)))),
		];
	if (node === undefined)
		return [insertion(markerEnd, isMap(parent) && text[markerEnd - 1] !== ":" ? `: ${inline}` : ` ${inline}`)];
	const from = startOf(node);
	if (isBlock(node) && startsLine(text, from))
		return [insertion(markerEnd, ` ${inline}`), deleteLines(text, { from, to })];
	const isBlockScalar = isScalar(node) && node.type?.startsWith("BLOCK") === true;
	const headerComment = isBlockScalar ? (/\s+#.*/.exec(text.slice(from, lineEnd(text, from)))?.[0] ?? "") : "";
	return [{ from, to, insert: inline + headerComment }];
}

export function replaceKey({ text }: YamlTree, { from, markerEnd }: Slot, key: string): readonly TextChange[] {
	return [
		{
			from,
			to: from + text.slice(from, markerEnd).replace(/\s*:$/, "").length,
			insert: formatInline(key, { isInFlow: true }),
		},
	];
}

export interface NewSlot {
	readonly index: number;
	/** Undefined in a list. */
	readonly key: string | undefined;
	readonly value: PlainValue;
}

/** @param parent must not be empty */
export function insertSlot(tree: YamlTree, parent: Collection, { index, key, value }: NewSlot): readonly TextChange[] {
	const { text } = tree;
	const slots = slotsOf(text, parent);
	const neighbour = slots[Math.max(0, index - 1)] as Slot;
	if (!isBlock(parent)) {
		const item =
			(key === undefined ? "" : `${formatInline(key, { isInFlow: true })}: `) + formatInline(value, { isInFlow: true });
		return index === 0 ? [insertion(neighbour.from, `${item}, `)] : insertInFlow(text, neighbour, item);
	}
	const isBesideFlow = isCollection(neighbour.node) && !isBlock(neighbour.node);
	const indentation = indentationOf(tree);
	const item = (): readonly string[] =>
		isBesideFlow ? [`- ${formatInline(value, { isInFlow: false })}`] : itemLines(value, indentation);
	const lines = key === undefined ? item() : pairLines(key, value, indentation);
	if (index === 0)
		return [
			insertion(
				neighbour.from,
				onNewLines(text, neighbour.from, [...lines, " "])
					.trimStart()
					.slice(0, -1),
			),
		];
	const isSection = parent === tree.root && lines.length > 1;
	return [insertion(lineEnd(text, neighbour.to), onNewLines(text, neighbour.from, isSection ? ["", ...lines] : lines))];
}

/** The rest of the line after a flow item that has its line to itself. */
function restOfOwnLine(text: string, { from, to }: Slot): string | undefined {
	const rest = text.slice(to, lineEnd(text, to));
	return startsLine(text, from) && /^\s*,?\s*(#.*)?$/.test(rest) ? rest : undefined;
}

function insertInFlow(text: string, previous: Slot, item: string): readonly TextChange[] {
	const rest = restOfOwnLine(text, previous);
	if (rest === undefined) return [insertion(previous.to, `, ${item}`)];
	const hasComma = rest.trimStart().startsWith(",");
	const line = insertion(previous.to + rest.length, onNewLines(text, previous.from, [hasComma ? `${item},` : item]));
	return hasComma ? [line] : [insertion(previous.to, ","), line];
}

/**
 * Comments within the slot and at the end of its last line go with it; those above it stay. The slot must have a
 * sibling.
 */
export function removeSlot({ text }: YamlTree, slot: Slot): readonly TextChange[] {
	const slots = slotsOf(text, slot.parent);
	const previous = slots[slot.index - 1];
	const next = slots[slot.index + 1];
	const hasNoComment = (from: number, to: number): boolean => !text.slice(from, to).includes("#");
	if (isBlock(slot.parent)) {
		if (startsLine(text, slot.from)) return [deleteLines(text, slot)];
		// The slot shares its line with the dash of a list item.
		const end = lineEnd(text, slot.to);
		return [deletion(slot.from, next !== undefined && hasNoComment(end, next.from) ? next.from : end)];
	}
	if (restOfOwnLine(text, slot) !== undefined) return [deleteLines(text, slot)];
	if (next !== undefined && hasNoComment(slot.to, next.from)) return [deletion(slot.from, next.from)];
	if (previous !== undefined && hasNoComment(previous.to, slot.from)) return [deletion(previous.to, slot.to)];
	return [
		deletion(slot.from, slot.to + (/^\s*,/.exec(text.slice(slot.to, endOf(text, slot.parent)))?.[0].length ?? 0)),
	];
}

/** A block item with its trailing comment and the comment lines directly above it. */
function withComments(text: string, slot: Slot): TextRange {
	let { from } = slot;
	const prefix = `${" ".repeat(columnOf(text, from))}#`;
	while (startsLine(text, from) && lineStart(text, from) > 0) {
		const above = lineStart(text, lineStart(text, from) - 1);
		if (!text.startsWith(prefix, above)) break;
		from = above + prefix.length - 1;
	}
	return { from, to: lineEnd(text, slot.to) };
}

export function moveSlot({ text }: YamlTree, slot: Slot, toIndex: number): readonly TextChange[] {
	const ranges = slotsOf(text, slot.parent).map((item) => (isBlock(slot.parent) ? withComments(text, item) : item));
	const moved = ranges.toSpliced(slot.index, 1).toSpliced(toIndex, 0, ranges[slot.index] as TextRange);
	return ranges.flatMap((range, index) => {
		const source = moved[index] as TextRange;
		return source === range ? [] : [{ from: range.from, to: range.to, insert: text.slice(source.from, source.to) }];
	});
}
