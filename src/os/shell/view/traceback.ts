/** Finds the places in the user's own files that a Python traceback names. Pure. */

export interface SourcePlace {
	/** Without the leading slash. */
	readonly path: string;
	/** From 1. */
	readonly line: number;
}

export interface OutputPart {
	readonly start: number;
	readonly text: string;
	readonly place: SourcePlace | null;
}

/** The frames of an exception group are behind a bar. */
const framePattern = /(?<=^[ |]{2,16})File "\/(?!lib\/python\d+\.zip\/)([^"\n]{1,250})", line (\d{1,7})/gm;

/** The texts of the parts add up to the output. */
export function splitAtPlaces(output: string): readonly OutputPart[] {
	const parts: OutputPart[] = [];
	let end = 0;
	for (const { 0: text, 1: path = "", 2: line, index } of output.matchAll(framePattern)) {
		parts.push(
			{ start: end, text: output.slice(end, index), place: null },
			{ start: index, text, place: { path, line: Number(line) } },
		);
		end = index + text.length;
	}
	return [...parts, { start: end, text: output.slice(end), place: null }];
}

/** The innermost place of the first traceback. Later ones, such as that of a pool's main process, only pass the error on. */
export function findOrigin(output: string): SourcePlace | null {
	for (const traceback of output.split("Traceback (most recent call last):")) {
		const place = splitAtPlaces(traceback).findLast((part) => part.place !== null)?.place;
		if (place) return place;
	}
	return null;
}
