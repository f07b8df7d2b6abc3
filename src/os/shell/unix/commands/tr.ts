/** `tr` replaces, deletes and squeezes characters. As GNU's, it works on bytes. Pure. */
import { required } from "../../../../shared/errors.ts";
import { bytesOfText, textOfBytes } from "../../../common/byte-text.ts";
import { type Call, type UnixCommand, unlimited } from "../call.ts";
import { shown } from "../shell-error.ts";
import { openOperands, readOperand, toByteString } from "./inputs.ts";

interface ByteSet {
	readonly bytes: readonly number[];
	/** Each class such as `[:upper:]`, by the index of its first byte. */
	readonly classes: ReadonlyMap<number, string>;
	readonly endsWithClass: boolean;
}

/** By byte. */
interface Rules {
	readonly replacements: readonly number[];
	readonly isDeleted: readonly boolean[];
	readonly isSqueezed: readonly boolean[];
}

const setLengthMax = 1_024;
const allBytes: readonly number[] = Array.from({ length: 256 }, (_, byte) => byte);
const classPatterns: ReadonlyMap<string, RegExp> = new Map([
	["alpha", /[A-Za-z]/],
	["alnum", /[A-Za-z0-9]/],
	["upper", /[A-Z]/],
	["lower", /[a-z]/],
	["digit", /\d/],
	["xdigit", /[0-9A-Fa-f]/],
	["blank", /[ \t]/],
	["space", /[ \t-\r]/],
	["punct", /[!-/:-@[-`{-~]/],
	["graph", /[!-~]/],
	["print", /[ -~]/],
	["cntrl", /[^ -~\x80-\xff]/],
]);
const escapes: { readonly [letter: string]: number } = { a: 7, b: 8, t: 9, n: 10, v: 11, f: 12, r: 13 };
const character = String.raw`\\[0-3][0-7]{2}|\\[0-7]{1,2}|\\.|.`;
/** A class, a form of GNU's that is not supported, or a character with the optional end of its range. */
const itemPattern = new RegExp(
	String.raw`\[:(.*?):\]|(\[=.*?=\]|\[(?:${character})\*[^\\\]]*\])|(${character})(?:-(${character}))?`,
	"gs",
);

function byteOf(call: Call, text: string): number {
	if (text === "\\") call.unsupported("write \\\\ for a backslash");
	if (text.length === 1) return text.charCodeAt(0);
	return /^\\[0-7]/.test(text) ? Number.parseInt(text.slice(1), 8) : (escapes[text.slice(1)] ?? text.charCodeAt(1));
}

function readSet(call: Call, text: string): ByteSet {
	if (text.length > setLengthMax) call.decline(`${shown(text)}: the set is too long`);
	const bytes: number[] = [];
	const classes = new Map<number, string>();
	let endsWithClass = false;
	for (const [, name, foreign, from = "", to = from] of toByteString(text).matchAll(itemPattern)) {
		if (foreign !== undefined) call.unsupported(`${shown(text)}: [a*] and [=a=] are not supported; write a alone`);
		endsWithClass = name !== undefined;
		if (name !== undefined) {
			const pattern = classPatterns.get(name) ?? call.refuseArgument(text, "there is no such class");
			classes.set(bytes.length, name);
			bytes.push(...allBytes.filter((byte) => pattern.test(String.fromCharCode(byte))));
			continue;
		}
		const [first, last] = [byteOf(call, from), byteOf(call, to)];
		if (first > last) call.refuseArgument(text, "a range is in reverse order");
		bytes.push(...allBytes.slice(first, last + 1));
	}
	return { bytes, classes, endsWithClass };
}

const isCase = (name: string | undefined): boolean => name === "upper" || name === "lower";

/** A short second set is filled up with its last byte. */
function readReplacements(call: Call, from: ByteSet, to: ByteSet): readonly number[] {
	if (to.bytes.length === 0 && from.bytes.length > 0) call.refuse("the second set is empty; tr -d deletes");
	const isAligned = [...to.classes].every(([at, name]) => isCase(name) && isCase(from.classes.get(at)));
	if (call.has("c") && to.classes.size > 0) call.unsupported("with -c, the second set cannot have a class");
	if (!isAligned || (to.endsWithClass && to.bytes.length < from.bytes.length))
		call.refuse("the second set can have only [:upper:] or [:lower:], opposite one of these in the first");
	if (call.has("c") && from.classes.size > 0 && (new Set(to.bytes).size > 1 || to.bytes.length > from.bytes.length))
		call.refuse("with -c and a class, the second set must be one character");
	const replacements = [...allBytes];
	for (const [index, byte] of from.bytes.entries())
		replacements[byte] = to.bytes[Math.min(index, to.bytes.length - 1)] as number;
	return replacements;
}

function membersOf({ bytes }: ByteSet): readonly boolean[] {
	const members = new Set(bytes);
	return allBytes.map((byte) => members.has(byte));
}

function readRules(call: Call): Rules {
	const [deletes, squeezes] = [call.has("d"), call.has("s")];
	if (deletes === squeezes && call.args.length === 1) call.refuseWithUsage("the second set is missing");
	if (call.args.length > (deletes && !squeezes ? 1 : 2))
		call.refuseWithUsage("too many arguments; to read a file, write < FILE");
	const [named, second] = call.args.map((text) => readSet(call, text));
	const given = required(named, "the first set");
	const isGiven = membersOf(given);
	const first = call.has("c") ? { ...given, bytes: allBytes.filter((byte) => !isGiven[byte]) } : given;
	return {
		replacements: deletes || second === undefined ? allBytes : readReplacements(call, first, second),
		isDeleted: deletes ? membersOf(first) : [],
		isSqueezed: squeezes ? membersOf(second ?? first) : [],
	};
}

function translate(input: Uint8Array, { replacements, isDeleted, isSqueezed }: Rules): Uint8Array {
	const output = new Uint8Array(input.length);
	let length = 0;
	for (const byte of input) {
		const replacement = replacements[byte] as number;
		const isRepeat = isSqueezed[replacement] && length > 0 && output[length - 1] === replacement;
		if (!isDeleted[byte] && !isRepeat) output[length++] = replacement;
	}
	return output.subarray(0, length);
}

export const tr: UnixCommand = {
	word: "tr",
	usage: "[-c] [-d] [-s] SET [SET]",
	means: "Replaces each character of the first set with its partner in the second. It reads from | or <.",
	example: "cat book.txt | tr a-z A-Z",
	options: { c: "all characters but those of the first set", d: "deletes them", s: "a repeated one only once" },
	firstArgument: /^(?!-.)/s,
	argumentsMin: 1,
	argumentsMax: unlimited,
	check: readRules,
	*run(call) {
		if (call.streams.input === null) call.unsupported("give it a text with |, or a file with <");
		const input = required((yield* openOperands(call, []))[0], "the standard input");
		return textOfBytes(translate(bytesOfText((yield* readOperand(call, input)) ?? ""), readRules(call)));
	},
};
