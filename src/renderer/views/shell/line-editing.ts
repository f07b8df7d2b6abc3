/** The keys with which a Unix terminal edits its line. */

interface TextRange {
	readonly start: number;
	readonly end: number;
}

/** The line with the cursor, without its line end. */
function lineAround({ value, selectionStart, selectionEnd }: HTMLTextAreaElement): TextRange {
	return { start: value.slice(0, selectionStart).lastIndexOf("\n") + 1, end: `${value}\n`.indexOf("\n", selectionEnd) };
}

/** Selected text goes first. Through the browser's own editing, so that Ctrl+Z brings the text back. */
function deleteUpTo(field: HTMLTextAreaElement, index: number): void {
	const { selectionStart: cursor, selectionEnd } = field;
	if (cursor === selectionEnd) field.setSelectionRange(Math.min(index, cursor), Math.max(index, cursor));
	if (field.selectionStart !== field.selectionEnd) document.execCommand("delete");
}

function wordStart({ value, selectionStart }: HTMLTextAreaElement): number {
	let start = value.slice(0, selectionStart).trimEnd().length;
	while (start > 0 && !/\s/.test(value.charAt(start - 1))) start--;
	return start;
}

const moveTo = (field: HTMLTextAreaElement, index: number): void => field.setSelectionRange(index, index);

/** By the letter that is pressed with Ctrl. Each needs the focus in the field. */
export const lineEdits: { readonly [letter: string]: (field: HTMLTextAreaElement) => void } = {
	a: (field) => moveTo(field, lineAround(field).start),
	e: (field) => moveTo(field, lineAround(field).end),
	u: (field) => deleteUpTo(field, lineAround(field).start),
	k: (field) => deleteUpTo(field, lineAround(field).end),
	w: (field) => deleteUpTo(field, wordStart(field)),
};
