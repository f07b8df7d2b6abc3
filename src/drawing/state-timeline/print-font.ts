/** The font of exported timelines. Its widths are known, so that texts can stand close together without a browser. */
import { type MeasureText, textPx } from "./timeline-style.ts";

/** All four have the same widths, and nearly every system has one of them. */
export const printFontFamily = "Helvetica, Arial, 'Liberation Sans', Arimo, 'Nimbus Sans', sans-serif";

const firstCode = 32;
/** Of printable ASCII, in percent of the size, rounded up. @source the `hmtx` tables of Liberation Sans */
const regularWidths = [
	28, 28, 36, 56, 56, 89, 67, 20, 34, 34, 39, 59, 28, 34, 28, 28, 56, 56, 56, 56, 56, 56, 56, 56, 56, 56, 28, 28, 59,
	59, 59, 56, 102, 67, 67, 73, 73, 67, 62, 78, 73, 28, 50, 67, 56, 84, 73, 78, 67, 78, 73, 67, 62, 73, 67, 95, 67, 67,
	62, 28, 28, 28, 47, 56, 34, 56, 56, 50, 56, 56, 28, 56, 56, 23, 23, 50, 23, 84, 56, 56, 56, 56, 34, 50, 28, 56, 50,
	73, 50, 50, 50, 34, 26, 34, 59,
];
const boldWidths = [
	28, 34, 48, 56, 56, 89, 73, 24, 34, 34, 39, 59, 28, 34, 28, 28, 56, 56, 56, 56, 56, 56, 56, 56, 56, 56, 34, 34, 59,
	59, 59, 62, 98, 73, 73, 73, 73, 67, 62, 78, 73, 28, 56, 73, 62, 84, 73, 78, 67, 78, 73, 67, 62, 73, 67, 95, 67, 67,
	62, 34, 28, 34, 59, 56, 34, 56, 62, 56, 62, 56, 34, 62, 62, 28, 28, 56, 28, 89, 62, 62, 62, 62, 39, 56, 34, 62, 56,
	78, 56, 56, 50, 39, 28, 39, 59,
];
const symbolWidths: { readonly [character: string]: number } = {
	"–": 56,
	"−": 59,
	"×": 59,
	"·": 34,
	"’": 28,
	"“": 50,
	"”": 50,
	µ: 58,
};
/** Upper bounds for the characters that may come from another font. */
const letterWidth = 100;
const emojiWidth = 130;

export const measurePrintText: MeasureText = (text, isBold = false) => {
	const widths = isBold ? boldWidths : regularWidths;
	let percent = 0;
	for (const character of text) {
		const known = widths[character.charCodeAt(0) - firstCode] ?? symbolWidths[character];
		percent += known ?? (/\p{Extended_Pictographic}/u.test(character) ? emojiWidth : letterWidth);
	}
	return (percent * textPx) / 100;
};
