/**
 * Three-way merge of a Markdown text, like diff3. It works on paragraphs, because merging the lines of a list that both
 * sides have reordered could duplicate an item. Pure.
 */
import { diffArrays } from "diff";
import { otherSide, type Side, type Sides, sides } from "../../assignment/replaced-values.ts";

/** Replaces the base's paragraphs from `start` up to, but not including, `end`. */
interface Edit {
	readonly start: number;
	readonly end: number;
	readonly paragraphs: readonly string[];
}

/** Bounds the time of a comparison. A change of more paragraphs counts as one edit. */
const maxEditLength = 2_000;

function listEdits(base: readonly string[], edited: readonly string[]): readonly Edit[] {
	const changes = diffArrays([...base], [...edited], { maxEditLength });
	if (changes === undefined) return [{ start: 0, end: base.length, paragraphs: edited }];
	const edits: Edit[] = [];
	let end = 0;
	for (const { added, removed, value } of changes) {
		const start = end;
		if (!added) end += value.length;
		if (!added && !removed) continue;
		const adjacent = edits.at(-1)?.end === start ? edits.pop() : undefined;
		const paragraphs = [...(adjacent?.paragraphs ?? []), ...(added ? value : [])];
		edits.push({ start: adjacent?.start ?? start, end, paragraphs });
	}
	return edits;
}

/** A run of paragraphs. If the sides differ in it, `later` is the one that changed it, or null if both did. */
export interface TextHunk extends Sides<readonly string[]> {
	/** The index of its first paragraph in the base. */
	readonly start: number;
	readonly later: Side | null;
}

type SidedEdit = Edit & { readonly side: Side };

/** Two insertions at one place overlap too, because their order is unknown. */
function groupOverlapping(edits: readonly SidedEdit[]): readonly (readonly SidedEdit[])[] {
	const groups: SidedEdit[][] = [];
	for (const edit of edits.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
		const group = groups.at(-1);
		if (group?.some(({ start, end }) => edit.start < end || edit.start === start)) group.push(edit);
		else groups.push([edit]);
	}
	return groups;
}

export const paragraphBreak = "\n\n";
const splitParagraphs = (text: string): readonly string[] => text.replaceAll("\r\n", "\n").split(paragraphBreak);

/** @returns hunks that cover both texts, in their order */
export function mergeText(baseText: string, texts: Sides<string>): readonly TextHunk[] {
	const base = splitParagraphs(baseText);
	const edits = sides.flatMap((side) =>
		listEdits(base, splitParagraphs(texts[side])).map((edit) => ({ ...edit, side })),
	);
	const hunks: TextHunk[] = [];
	let position = 0;
	const addUnchanged = (end: number): void => {
		const paragraphs = base.slice(position, end);
		hunks.push({ start: position, mine: paragraphs, theirs: paragraphs, later: "mine" });
	};
	for (const group of groupOverlapping(edits)) {
		const start = Math.min(...group.map((edit) => edit.start));
		addUnchanged(start);
		position = Math.max(...group.map((edit) => edit.end));
		const paragraphsOf = (side: Side): readonly string[] =>
			group
				.filter((edit) => edit.side === side)
				.reduceRight(
					(paragraphs, edit) => [
						...paragraphs.slice(0, edit.start - start),
						...edit.paragraphs,
						...paragraphs.slice(edit.end - start),
					],
					base.slice(start, position),
				);
		const [mine, theirs] = [paragraphsOf("mine"), paragraphsOf("theirs")];
		const onlyEditor = sides.find((side) => group.every((edit) => edit.side !== otherSide(side)));
		hunks.push({ start, mine, theirs, later: onlyEditor ?? (mine.join("\n") === theirs.join("\n") ? "mine" : null) });
	}
	addUnchanged(base.length);
	return hunks;
}
