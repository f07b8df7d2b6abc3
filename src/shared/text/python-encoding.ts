/**
 * The encoding that a Python file declares. Pure.
 *
 * @source PEP 263
 */

interface Decoder {
	readonly encoding: string;
	decode(bytes: Uint8Array): string;
}

/** Node and browsers both provide them, but this folder is compiled without their types. */
declare const TextDecoder: new (label: string) => Decoder;
declare const TextEncoder: new () => { encode(text: string): Uint8Array };

/** A comment on the first line, or on the second after a line without code. The groups are its start and the name. */
const declarationPattern = /^((?:[ \t\f]*(?:#[^\r\n]*)?(?:\r\n?|\n))??[ \t\f]*#[^\r\n]*?coding[:=][ \t]*)([-\w.]+)/;

/** @param text without a byte-order mark; only its ASCII characters must be right */
export function findDeclaredEncoding(text: string, fileName: string): string | undefined {
	return fileName.endsWith(".py") ? declarationPattern.exec(text)?.[2] : undefined;
}

/** UTF-8 for a name that `TextDecoder` does not know. It knows the most common one, `latin-1`, only as `latin1`. */
export function decoderFor(name = "utf-8"): Decoder {
	try {
		return new TextDecoder(name.replace(/(?<=^latin)[-_]/i, ""));
	} catch (error) {
		if (error instanceof RangeError) return new TextDecoder("utf-8");
		throw error;
	}
}

/** The inverse of `encodeSource`. Bytes that are not valid become U+FFFD. */
export function decodeSource(bytes: Uint8Array, fileName: string): string {
	return decoderFor(findDeclaredEncoding(decoderFor().decode(bytes), fileName)).decode(bytes);
}

/** @returns the bytes, or else the first character that has no single byte in this encoding */
export function encodeSingleBytes(text: string, name: string): Uint8Array | string {
	const decoder = decoderFor(name);
	const bytes = new Map(Array.from({ length: 256 }, (_, byte) => [decoder.decode(Uint8Array.of(byte)), byte]));
	const lacking = [...text].find((character) => character === "\ufffd" || !bytes.has(character));
	return lacking ?? Uint8Array.from(text, (character) => bytes.get(character) as number);
}

/** @returns why Quorate cannot write the text in the encoding that it declares, or else the bytes */
export function tryEncodeSource(text: string, fileName: string): Uint8Array | string {
	const name = findDeclaredEncoding(text, fileName) ?? "utf-8";
	const bytes = decoderFor(name).encoding === "utf-8" ? new TextEncoder().encode(text) : encodeSingleBytes(text, name);
	return typeof bytes === "string"
		? `it declares the encoding ${name}, in which Quorate cannot write “${bytes}”`
		: bytes;
}

/** UTF-8, unless a Python file declares another encoding. If that cannot hold the text, the file declares UTF-8 instead. */
export function encodeSource(text: string, fileName: string): Uint8Array {
	const bytes = tryEncodeSource(text, fileName);
	return typeof bytes === "string" ? new TextEncoder().encode(text.replace(declarationPattern, "$1utf-8")) : bytes;
}
