/**
 * Decodes user-supplied text files, in the window and on the command line: UTF-8, UTF-16, Windows-1252, or the encoding
 * that a Python file declares. Pure.
 */

import { QuorateError } from "../errors.ts";
import { detectUnicodeEncoding, type ExpectedFile, recogniseDatabase, refuseOtherKind } from "./file-kind.ts";
import { decoderFor, findDeclaredEncoding } from "./python-encoding.ts";

export const textEncodings = ["utf-8", "utf-16le", "utf-16be", "windows-1252"] as const;
export type TextEncoding = (typeof textEncodings)[number];

/** Node and browsers both provide it, but this folder is compiled without their types. */
declare const TextDecoder: new (
	encoding: TextEncoding,
	options?: { readonly fatal: boolean },
) => { decode(bytes: Uint8Array, options?: { readonly stream: boolean }): string };

const advice =
	"Save the file again as UTF-8 text: in Notepad under Save As, Encoding; in TextEdit under Format, Make Plain Text; in a spreadsheet as “CSV UTF-8”.";

/** Saving a binary file in a text editor would ruin it. */
const binaryAdvice =
	"Select another file. If this one has the text that you need, copy that text into a new plain text file.";

/** Formats that users mistake for plain text. */
const signatures: readonly (readonly [start: string, format: string, advice: string])[] = [
	["{\\rtf", "a formatted document (RTF)", advice],
	["PK\u0003\u0004", "a word processor document, a spreadsheet or an archive", binaryAdvice],
	["%PDF", "a PDF document", binaryAdvice],
];

function decodeStrictly(bytes: Uint8Array, encoding: TextEncoding): string | null {
	try {
		return new TextDecoder(encoding, { fatal: true }).decode(bytes);
	} catch (error) {
		if (error instanceof TypeError) return null;
		throw error;
	}
}

/**
 * Matches text that is almost certainly real UTF-8. Windows-1252 bytes that are valid UTF-8 by chance (`ß“`) decode to
 * a single non-Western character, which does not match.
 */
const genuineUtf8Pattern = /[\u00a0-\u00ff\u2010-\u20ac]|[\u0100-\ufffc]{2}/;
/** Bytes that Windows-1252 leaves undefined, or a word in a code page of another script. */
const otherCodePagePattern = /[\u0080-\u009f]|[\u00c0-\u00ff]{5}/;

/** Throws if the file appears to mix encodings or to use another code page. */
function decodeWindows1252(bytes: Uint8Array, fileName: string): string {
	const asUtf8 = new TextDecoder("utf-8").decode(bytes);
	// Streaming avoids a fast path in some Node releases that decodes this encoding as Latin-1.
	const text = new TextDecoder("windows-1252").decode(bytes, { stream: true });
	const isMixed = text.startsWith("\u00ef\u00bb\u00bf") || genuineUtf8Pattern.test(asUtf8);
	if (!isMixed && !otherCodePagePattern.test(text)) return text;
	const before = isMixed ? asUtf8.slice(0, asUtf8.indexOf("\ufffd")) : text.slice(0, text.search(otherCodePagePattern));
	const lines = before.split("\n");
	const position = `${lines.length}:${(lines.at(-1) as string).length + 1}`;
	throw new QuorateError(
		"lab-invalid",
		`${fileName}:${position}: the file is not UTF-8, UTF-16 or Windows-1252 text, or it mixes them`,
		{ advice },
	);
}

/** @returns undefined unless a Python file declares an encoding other than UTF-8 */
function decodeDeclared(bytes: Uint8Array, fileName: string, hasBom: boolean): string | undefined {
	const name = findDeclaredEncoding(new TextDecoder("utf-8").decode(bytes), fileName);
	if (name === undefined) return undefined;
	const decoder = decoderFor(name);
	const isUtf8 = decoder.encoding === "utf-8";
	if (isUtf8 && decodeStrictly(bytes, "utf-8") !== null) return undefined;
	const refusal = (problem: string): QuorateError =>
		new QuorateError(
			"lab-invalid",
			`${fileName} declares the encoding ${name}, ${problem}. Save it as UTF-8, and declare that`,
		);
	if (hasBom && !isUtf8) throw refusal("but it begins with the byte-order mark of UTF-8");
	const text = decoder.decode(bytes);
	// An encoding such as UTF-16 garbles its own declaration.
	const invalidAt = findDeclaredEncoding(text, fileName) === name ? text.indexOf("\ufffd") : 0;
	if (invalidAt < 0) return text;
	throw refusal(`in which Quorate cannot read line ${text.slice(0, invalidAt).split(/\r\n?|\n/).length}`);
}

export interface DecodedText {
	readonly text: string;
	/** A Python file's own declaration overrides `utf-8`. */
	readonly encoding: TextEncoding;
	readonly hasBom: boolean;
}

/** Removes the byte-order mark and keeps line ends. @throws QuorateError `lab-invalid` */
export function decodeText(bytes: Uint8Array, fileName: string): string {
	return decodeTextFile(bytes, fileName).text;
}

/** Like `decodeText`, with the information that is needed to write the same bytes again. */
export function decodeTextFile(bytes: Uint8Array, fileName: string): DecodedText {
	refuseOtherKind(recogniseDatabase(bytes), { fileName, expected: "text" });
	const start = String.fromCharCode(...bytes.subarray(0, 5));
	const signature = signatures.find(([prefix]) => start.startsWith(prefix));
	if (signature !== undefined)
		throw new QuorateError("lab-invalid", `${fileName} is ${signature[1]}, not a text file`, { advice: signature[2] });
	const encoding = detectUnicodeEncoding(bytes);
	const hasBom = /^(\u00ef\u00bb\u00bf|\u00ff\u00fe|\u00fe\u00ff)/.test(start);
	const declaredText = encoding === "utf-8" ? decodeDeclared(bytes, fileName, hasBom) : undefined;
	const unicodeText = declaredText ?? decodeStrictly(bytes, encoding);
	const text = unicodeText ?? (encoding === "utf-8" && !bytes.includes(0) ? decodeWindows1252(bytes, fileName) : null);
	if (text === null || text.includes("\0"))
		throw new QuorateError(
			"lab-invalid",
			`${fileName} is not a text file: it contains zero bytes or invalid characters`,
			{ advice: binaryAdvice },
		);
	return { text, encoding: unicodeText === null ? "windows-1252" : encoding, hasBom };
}

export interface TextFileOptions {
	/** For messages. */
	readonly fileName: string;
	readonly bytesMax: number;
	/** Set it for a file that the user has chosen, so that a Quorate file of another kind is named as such. */
	readonly expected?: ExpectedFile;
}

/** Call this before reading the file. @throws QuorateError `lab-invalid` */
export function checkFileSize(size: number, { fileName, bytesMax }: TextFileOptions): void {
	if (size > bytesMax)
		throw new QuorateError("lab-invalid", `${fileName} is too large: ${size} bytes, at most ${bytesMax} are possible`);
}
