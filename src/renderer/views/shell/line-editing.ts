/** The keys with which a Unix terminal edits its line. */

/** Through the browser's own editing, so that Ctrl+Z brings the text back. */
function deleteBefore(field: HTMLTextAreaElement, findStart: (head: string) => number): void {
	const { value, selectionStart, selectionEnd } = field;
	const start = selectionStart === selectionEnd ? findStart(value.slice(0, selectionEnd)) : selectionStart;
	if (start === selectionEnd) return;
	field.setSelectionRange(start, selectionEnd);
	document.execCommand("delete");
}

function wordStart(head: string): number {
	let start = head.trimEnd().length;
	while (start > 0 && !/\s/.test(head.charAt(start - 1))) start--;
	return start;
}

function moveToLineEnd(field: HTMLTextAreaElement): void {
	const end = `${field.value}\n`.indexOf("\n", field.selectionEnd);
	field.setSelectionRange(end, end);
}

/** By the letter that is pressed with Ctrl. Each needs the focus in the field. */
export const lineEdits: { readonly [letter: string]: (field: HTMLTextAreaElement) => void } = {
	w: (field) => deleteBefore(field, wordStart),
	u: (field) => deleteBefore(field, (head) => head.lastIndexOf("\n") + 1),
	e: moveToLineEnd,
};
