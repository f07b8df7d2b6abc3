/**
 * The encoding that a Python file declares. Quorate reads UTF-8 and the common encodings with one byte for each
 * character. Of the other encodings that extend ASCII, it reads only ASCII. Pure.
 *
 * @source PEP 263, and CPython's Parser/tokenizer/helpers.c and Lib/encodings/aliases.py
 */

/** Node and browsers both provide them, but this folder is compiled without their types. */
declare const TextDecoder: new (label: string) => { decode(bytes: Uint8Array, options?: { stream: true }): string };
declare const TextEncoder: new () => { encode(text: string): Uint8Array };

/** A comment on the first line, or on the second after a line without code. The groups are its start and the name. */
const declarationPattern = /^((?:[ \t\f]*(?:#[^\r\n]*)?(?:\r\n?|\n))??[ \t\f]*#[^\r\n]*?coding[:=][ \t]*)([-\w.]+)/;

/** Python's names, without their separators, and the labels of `TextDecoder`. The first match decides. */
const labelsByName: readonly (readonly [names: RegExp, label: string])[] = [
	[/^(utf8(sig|unix|dos|mac|ucs[24])?|utf|u8|cp65001)$/, "utf-8"],
	[/^((iso)?latin1|iso88591)(unix|dos|mac)?$|^(latin|l1|iso8859|8859|cp819)$/, "iso-8859-1"],
	[/^(?:iso8859([2-9]|1[0345])|l(?:atin)?([234]))$/, "iso-8859-$1$2"],
	[/^l(atin)?5$/, "iso-8859-9"],
	[/^l(atin)?9$/, "iso-8859-15"],
	[/^(?:cp|windows)?(125[0-24678])$/, "windows-$1"],
	[/^(cp|ibm)?866$/, "ibm866"],
	[/^koi8r$/, "koi8-r"],
	[/^mac(roman|intosh)$/, "macintosh"],
	[/^((us)?ascii|(cp|ibm|ms|windows)?(437|[7-9]\d\d|125\d)|l(atin)?\d+|s(hift)?jis)$/, "ascii"],
	[/^(iso8859|koi8|mac|gb|big5|euc|tis620).*/, "ascii"],
];

interface DeclaredEncoding {
	/** As the file spells it. */
	readonly name: string;
	/** Undefined for an unknown name. */
	readonly label: string | undefined;
}

/** @param text without a byte-order mark; only its ASCII characters must be right */
export function findDeclaredEncoding(text: string, fileName: string): DeclaredEncoding | undefined {
	const name = fileName.endsWith(".py") ? declarationPattern.exec(text)?.[2] : undefined;
	if (name === undefined) return undefined;
	const key = name.toLowerCase().replaceAll(/[-_]/g, "");
	const entry = labelsByName.find(([names]) => names.test(key));
	return { name, label: entry && key.replace(...entry) };
}

/** The characters of the bytes 0 to 255, with U+FFFD for a byte that has none. @param label any but `utf-8` */
function charactersOf(label: string): readonly string[] {
	const bytes = Uint8Array.from({ length: 256 }, (_, byte) => byte);
	// Streaming avoids a fast path in some Node releases that decodes Windows-1252 as Latin-1.
	const decoded = new TextDecoder(label).decode(bytes, { stream: true });
	// `TextDecoder` takes some ISO encodings for Windows code pages, and fills the gaps of those with control characters.
	const identicalCount = label.startsWith("iso") ? 0xa0 : 0x80;
	return [...decoded].map((character, byte) => {
		if (byte < identicalCount) return String.fromCharCode(byte);
		return label === "ascii" || /\p{Cc}/u.test(character) ? "\ufffd" : character;
	});
}

/** The inverse of `encodeSource`. Bytes that are not valid become U+FFFD. */
export function decodeSource(bytes: Uint8Array, fileName: string): string {
	const asUtf8 = new TextDecoder("utf-8").decode(bytes);
	const label = findDeclaredEncoding(asUtf8, fileName)?.label ?? "utf-8";
	if (label === "utf-8") return asUtf8;
	const characters = charactersOf(label);
	return Array.from(bytes, (byte) => characters[byte]).join("");
}

/** @returns why no file with the text's own declaration can hold it, or else the bytes */
export function tryEncodeSource(text: string, fileName: string): Uint8Array | string {
	const { name, label } = findDeclaredEncoding(text, fileName) ?? { name: "", label: "utf-8" };
	if (label === "utf-8") return new TextEncoder().encode(text);
	if (label === undefined) return `it declares the unknown encoding ${name}`;
	const characters = charactersOf(label);
	const lacking = [...text].find((character) => character === "\ufffd" || !characters.includes(character));
	if (lacking !== undefined) return `it declares the encoding ${name}, in which Quorate cannot write “${lacking}”`;
	return Uint8Array.from(text, (character) => characters.indexOf(character));
}

/** UTF-8, unless a Python file declares another encoding. If that cannot hold the text, the file declares UTF-8 instead. */
export function encodeSource(text: string, fileName: string): Uint8Array {
	const bytes = tryEncodeSource(text, fileName);
	return typeof bytes === "string" ? new TextEncoder().encode(text.replace(declarationPattern, "$1utf-8")) : bytes;
}
