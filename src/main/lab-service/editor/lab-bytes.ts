/** Converts between a lab file's bytes and the editor's document, so that an unchanged text gives the same bytes. */

import { type LabDocument, labCharsMax } from "../../../contract/editor-calls.ts";
import { nullOnError, QuorateError } from "../../../shared/errors.ts";
import { encodeSingleBytes, encodeSource } from "../../../shared/text/python-encoding.ts";
import { type DecodedText, decodeTextFile, type TextEncoding } from "../../../shared/text/text-decoding.ts";

/** @throws QuorateError `lab-invalid` if the text is too long to edit */
export function requireEditable(text: string, fileName: string): string {
	if (text.length > labCharsMax)
		throw new QuorateError("lab-invalid", `${fileName} is longer than ${labCharsMax} characters`);
	return text;
}

/** @throws QuorateError `lab-invalid` if the file is not text or is too long */
export function decodeLab(bytes: Uint8Array, fileName: string): DecodedText {
	const decoded = decodeTextFile(bytes, fileName);
	requireEditable(decoded.text, fileName);
	return decoded;
}

const encoders: { readonly [Encoding in TextEncoding]: (text: string) => Uint8Array | string } = {
	"utf-8": (text) => Buffer.from(text, "utf8"),
	"utf-16le": (text) => Buffer.from(text, "utf16le"),
	"utf-16be": (text) => Buffer.from(text, "utf16le").swap16(),
	"windows-1252": (text) => encodeSingleBytes(text, "windows-1252"),
};

function readsBackAs(bytes: Uint8Array, text: string, fileName: string): DecodedText | null {
	const decoded = nullOnError(() => decodeTextFile(bytes, fileName));
	return decoded?.text === text ? decoded : null;
}

/**
 * Uses the document's encoding if the text reads back from it unchanged, and otherwise that of `encodeSource`.
 * @throws QuorateError `lab-invalid` if no text file can hold the text
 */
export function encodeLab(
	{ text, encoding, hasBom }: Pick<LabDocument, "text" | "encoding" | "hasBom">,
	fileName = "",
): DecodedText & { readonly bytes: Uint8Array } {
	const attempts = [
		() => encoders[encoding](hasBom ? `\ufeff${text}` : text),
		() => encodeSource(text, fileName),
		() => encoders["utf-8"](`\ufeff${text}`),
	];
	for (const attempt of attempts) {
		const bytes = attempt();
		if (typeof bytes === "string") continue;
		const decoded = readsBackAs(bytes, text, fileName);
		if (decoded !== null) return { ...decoded, bytes };
	}
	const line = text.slice(0, text.search(/[\0\p{Surrogate}]/u)).split("\n").length;
	throw new QuorateError("lab-invalid", `Line ${line} has a character that a text file cannot hold`, {
		kept: "No file was changed.",
		advice: "Delete the character, then save again.",
	});
}
