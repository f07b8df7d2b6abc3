/**
 * Takes `drawing` and `card` out of a lab's text. They change no event of its scenario, so they are not part of its
 * identity. Pure.
 */

const isBlank = (line: string | undefined): boolean => line?.trim() === "";
const isIndented = (line: string | undefined): boolean => line?.startsWith(" ") === true;

/**
 * The text as it was before the section was inserted as a paragraph, with any comment above it. It works on lines, to
 * keep all other bytes. A section in another style, such as JSON, stays.
 */
function withoutSection(labText: string, key: string): string {
	const lines = labText.split("\n");
	const keyLine = lines.findIndex((line) => line.startsWith(`${key}:`));
	if (keyLine < 0) return labText;
	let end = keyLine + 1;
	for (let line = end; isBlank(lines[line]) || isIndented(lines[line]); line++)
		if (!isBlank(lines[line])) end = line + 1;
	let paragraph = keyLine;
	while (lines[paragraph - 1]?.startsWith("#")) paragraph--;
	const start = isBlank(lines[paragraph - 1]) ? paragraph - 1 : keyLine;
	return lines.toSpliced(start, end - start).join("\n");
}

export const withoutPresentation = (labText: string): string => ["card", "drawing"].reduce(withoutSection, labText);

export const isSameExceptPresentation = (a: string, b: string): boolean =>
	withoutPresentation(a) === withoutPresentation(b);
