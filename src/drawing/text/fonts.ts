/**
 * The fonts of the drawings, and the width of a text in each. Widths come from tables, because a layout must be the
 * same on every host and an export has no browser to ask. Pure.
 */

/** The characters' widths in one weight of a font, in multiples of the font size. */
export interface WidthTable {
	/** Printable ASCII, from the space on. */
	readonly asciiEm: readonly number[];
	readonly symbolsEm: { readonly [character: string]: number };
	/** For a character that neither this table nor `scriptsEm` has. */
	readonly otherEm: number;
}

export interface Font {
	/** The value of `font-family`. */
	readonly family: string;
	readonly regular: WidthTable;
	readonly bold: WidthTable;
}

const firstCode = 32;
const printableAscii = Array.from({ length: 95 }, (_, i) => String.fromCharCode(firstCode + i));

type WidthClasses = readonly (readonly [pattern: RegExp, widthEm: number])[];

const findClassEm = (classes: WidthClasses, character: string): number | undefined =>
	classes.find(([pattern]) => pattern.test(character))?.[1];

/** Upper bounds for all fonts, because a system may take these characters from any font that it has. */
const scriptsEm: WidthClasses = [
	// This selector widens the symbol before it into an emoji.
	[/\ufe0f/, 0.75],
	[/[\p{Mn}\p{Me}\p{Cf}]/u, 0],
	// Each part of a joined emoji counts, because a font without the ligature draws them all.
	[/[\p{Emoji_Presentation}\u2600-\u27bf\u{1f000}-\u{1faff}]/u, 1.3],
	// Chinese, Japanese and Korean.
	[/[\u1100-\u115f\u2e80-\ud7a3\uf900-\ufaff\ufe30-\ufe4f\uff00-\uff60\u{20000}-\u{3ffff}]/u, 1],
	[/[ÆŒЉЊЖФШЩЫЮ]/, 1.1],
	[/[æœљњжмфшщыюπφψω]/, 0.9],
	[/\p{Lu}/u, 0.84],
	[/[\p{Ll}\p{Script=Hebrew}\p{Script=Arabic}\p{Script=Thai}]/u, 0.65],
];

const drawingOrdinaryEm = 0.6;
const drawingClassesEm: WidthClasses = [
	[/[ijlI.,:' ]/, 0.31],
	[/[frt-]/, 0.42],
	[/[W@]/, 1],
	[/[mwM%]/, 0.9],
	[/[GOQ]/, 0.78],
	[/[A-Z]/, 0.7],
];
const drawingBold: WidthTable = {
	asciiEm: printableAscii.map((character) => findClassEm(drawingClassesEm, character) ?? drawingOrdinaryEm),
	symbolsEm: { "·": 0.31, "…": 0.9, µ: drawingOrdinaryEm },
	otherEm: drawingOrdinaryEm,
};
/** Digits and capitals are as wide in every weight. */
const regularToBoldRatio = 0.93;
const drawingRegular: WidthTable = {
	...drawingBold,
	asciiEm: drawingBold.asciiEm.map((widthEm, i) =>
		/[\dA-Z@]/.test(String.fromCharCode(firstCode + i)) ? widthEm : widthEm * regularToBoldRatio,
	),
};

/** In percent of the size, rounded up. @source the `hmtx` tables of Liberation Sans */
const printRegularPercent = [
	28, 28, 36, 56, 56, 89, 67, 20, 34, 34, 39, 59, 28, 34, 28, 28, 56, 56, 56, 56, 56, 56, 56, 56, 56, 56, 28, 28, 59,
	59, 59, 56, 102, 67, 67, 73, 73, 67, 62, 78, 73, 28, 50, 67, 56, 84, 73, 78, 67, 78, 73, 67, 62, 73, 67, 95, 67, 67,
	62, 28, 28, 28, 47, 56, 34, 56, 56, 50, 56, 56, 28, 56, 56, 23, 23, 50, 23, 84, 56, 56, 56, 56, 34, 50, 28, 56, 50,
	73, 50, 50, 50, 34, 26, 34, 59,
];
const printBoldPercent = [
	28, 34, 48, 56, 56, 89, 73, 24, 34, 34, 39, 59, 28, 34, 28, 28, 56, 56, 56, 56, 56, 56, 56, 56, 56, 56, 34, 34, 59,
	59, 59, 62, 98, 73, 73, 73, 73, 67, 62, 78, 73, 28, 56, 73, 62, 84, 73, 78, 67, 78, 73, 67, 62, 73, 67, 95, 67, 67,
	62, 34, 28, 34, 59, 56, 34, 56, 62, 56, 62, 56, 34, 62, 62, 28, 28, 56, 28, 89, 62, 62, 62, 62, 39, 56, 34, 62, 56,
	78, 56, 56, 50, 39, 28, 39, 59,
];

function printTable(asciiPercent: readonly number[]): WidthTable {
	return {
		asciiEm: asciiPercent.map((percent) => percent / 100),
		symbolsEm: { "–": 0.56, "−": 0.59, "×": 0.59, "·": 0.34, "’": 0.28, "“": 0.5, "”": 0.5, µ: 0.58 },
		otherEm: 1,
	};
}

const monoEm = 0.605;
const monoTable: WidthTable = { asciiEm: printableAscii.map(() => monoEm), symbolsEm: {}, otherEm: monoEm };

export const fonts = {
	/** The window's font, which the cluster also has in a file. The widths are generous, to cover its substitutes. */
	drawing: {
		family: "'IBM Plex Sans', Arial, 'Liberation Sans', Helvetica, 'Nimbus Sans', sans-serif",
		regular: drawingRegular,
		bold: drawingBold,
	},
	/** The font of all other exported text. These families have the same widths, and nearly every system has one. */
	print: {
		family: "Helvetica, Arial, 'Liberation Sans', Arimo, 'Nimbus Sans', sans-serif",
		regular: printTable(printRegularPercent),
		bold: printTable(printBoldPercent),
	},
	mono: {
		family: "ui-monospace, 'Cascadia Mono', 'DejaVu Sans Mono', Menlo, monospace",
		regular: monoTable,
		bold: monoTable,
	},
} as const satisfies Record<string, Font>;

function characterEm(character: string, { asciiEm, symbolsEm, otherEm }: WidthTable): number {
	return (
		asciiEm[character.charCodeAt(0) - firstCode] ?? symbolsEm[character] ?? findClassEm(scriptsEm, character) ?? otherEm
	);
}

/** @param widths by default those of a cluster's names */
export function estimateWidth(text: string, sizePx: number, widths: WidthTable = fonts.drawing.bold): number {
	let widthEm = 0;
	for (const character of text) widthEm += characterEm(character, widths);
	return widthEm * sizePx;
}

/** The width of a text in one font and size. */
export type Measure = (text: string) => number;

export function measureIn(widths: WidthTable, sizePx: number): Measure {
	return (text) => estimateWidth(text, sizePx, widths);
}
