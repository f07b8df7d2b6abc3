/** Takes the `drawing` section out of a lab's text, so that hints do not change the lab's identity. Pure. */

const isBlank = (line: string | undefined): boolean => line?.trim() === "";
const isIndented = (line: string | undefined): boolean => line?.startsWith(" ") === true;

/**
 * The text as it was before the section was inserted as a paragraph, with any comment above it. It works on lines, to
 * keep all other bytes. A section in another style, such as JSON, stays.
 */
export function withoutDrawing(labText: string): string {
	const lines = labText.split("\n");
	const keyLine = lines.findIndex((line) => line.startsWith("drawing:"));
	if (keyLine < 0) return labText;
	let end = keyLine + 1;
	for (let line = end; isBlank(lines[line]) || isIndented(lines[line]); line++)
		if (!isBlank(lines[line])) end = line + 1;
	let paragraph = keyLine;
	while (lines[paragraph - 1]?.startsWith("#")) paragraph--;
	const start = isBlank(lines[paragraph - 1]) ? paragraph - 1 : keyLine;
	return lines.toSpliced(start, end - start).join("\n");
}

export const isSameExceptDrawing = (a: string, b: string): boolean => withoutDrawing(a) === withoutDrawing(b);
