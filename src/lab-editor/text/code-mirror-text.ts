/**
 * CodeMirror turns every line break into LF. These functions convert a file's text for it and back, without changing
 * other lines. Pure.
 */

const lineBreaks = /\r\n?|\n/g;

export function toEditorText(fileText: string): string {
	return fileText.replace(lineBreaks, "\n");
}

/** Restores the line breaks of `original`. Changed lines get its most frequent one. */
export function toFileText(editorText: string, original: string): string {
	const oldBreaks = original.match(lineBreaks) ?? [];
	const usual =
		[...Map.groupBy(oldBreaks, (text) => text).values()].sort((a, b) => b.length - a.length)[0]?.[0] ?? "\n";
	// Equal lines take their breaks in the original order.
	const breaksByLine = new Map<string, string[]>();
	const oldLines = original.split(lineBreaks);
	for (let index = oldBreaks.length - 1; index >= 0; index--) {
		const line = oldLines[index] as string;
		if (!breaksByLine.has(line)) breaksByLine.set(line, []);
		breaksByLine.get(line)?.push(oldBreaks[index] as string);
	}
	const lines = editorText.split(lineBreaks);
	let previous = "";
	const restored = lines.slice(0, -1).map((line) => {
		const lineBreak = breaksByLine.get(line)?.pop() ?? usual;
		// CR, an empty line and LF would read as a single break.
		previous = previous === "\r" && line === "" && lineBreak === "\n" ? "\r" : lineBreak;
		return line + previous;
	});
	return restored.join("") + lines.at(-1);
}
