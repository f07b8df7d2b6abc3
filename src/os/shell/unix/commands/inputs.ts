/** The texts that a command reads: the files that its arguments name, or else its standard input. Pure. */
import type { Task } from "../../../../core/node-api.ts";
import { bytesOfText, textOfBytes } from "../../../common/byte-text.ts";
import type { Call } from "../call.ts";
import { isADirectory, noSuchFile } from "../directories.ts";
import { type Input, nullDevice } from "../streams.ts";
import type { FileEntry } from "../system.ts";
import { FileAccess } from "./file-access.ts";
import { formatSize } from "./sizes.ts";

/** The name is as the user typed it. `-` is the standard input. */
export type Operand = { readonly name: string } & (
	| { readonly kind: "file"; readonly file: FileEntry }
	| { readonly kind: "stream"; readonly input: Input }
	/** GNU's tools can open a directory, and so some give it a heading or a count before they fail to read it. */
	| { readonly kind: "directory" | "missing"; readonly reason: string }
);

/** All that one command reads is held in memory. */
const inputBytesMax = 4_194_304;

/** Complains of nothing, so that the command can do that in the order of its output. */
export function* locateOperands(call: Call, names: readonly string[]): Task<readonly Operand[]> {
	const files = yield* FileAccess.open(call, names);
	const operands: Operand[] = [];
	for (const name of names.length === 0 ? ["-"] : names) {
		if (name === "-" || name === nullDevice) {
			const input = name === "-" ? call.streams.input : { rest: "", isFile: false };
			if (input === null) call.unsupported("name a file, or give it a text with |");
			operands.push({ name, kind: "stream", input });
			continue;
		}
		const location = yield* files.locate(name);
		if (location.kind === "file") operands.push({ name, kind: "file", file: location.file });
		else if (location.kind === "directory") operands.push({ name, kind: "directory", reason: isADirectory });
		else operands.push({ name, kind: "missing", reason: location.kind === "new" ? noSuchFile : location.reason });
	}
	return operands;
}

/** A stream's characters count as bytes. */
export function sizeOf(operands: readonly Operand[]): number {
	const sizes = operands.map((operand) =>
		operand.kind === "file" ? operand.file.bytes : operand.kind === "stream" ? operand.input.rest.length : 0,
	);
	return sizes.reduce((sum, size) => sum + size, 0);
}

/** For a command that reads on the user's own node. */
export function* openOperands(call: Call, names: readonly string[] = call.args): Task<readonly Operand[]> {
	const operands = yield* locateOperands(call, names);
	if (sizeOf(operands) > inputBytesMax)
		call.decline(`the files are too large together; the maximum is ${formatSize(inputBytesMax)}`);
	return operands;
}

export function takeRest(input: Input): string {
	const text = input.rest;
	input.rest = "";
	return text;
}

/** @returns null after a complaint */
export function* readOperand(call: Call, operand: Operand): Task<string | null> {
	if (operand.kind === "stream") return takeRest(operand.input);
	if (operand.kind !== "file") {
		call.complain(operand.name, operand.reason);
		return null;
	}
	call.focus(operand.name);
	return operand.file.bytes === 0 ? "" : textOfBytes(yield* call.system.read(operand.file.path));
}

/** Prints what `convert` makes of each text, and goes on after a file that it cannot read. */
export function* convertTexts(call: Call, convert: (text: string) => string): Task<string> {
	for (const operand of yield* openOperands(call)) {
		const text = yield* readOperand(call, operand);
		if (text !== null) call.print(convert(text));
	}
	return "";
}

const beyondAscii = /[\x80-\uffff]/;
/** A call takes only a limited number of arguments. */
const chunkBytes = 8_192;

/** One character for each byte. GNU's cut, tr, sort and uniq work on bytes. */
export function toByteString(text: string): string {
	if (!beyondAscii.test(text)) return text;
	const bytes = bytesOfText(text);
	let result = "";
	for (let at = 0; at < bytes.length; at += chunkBytes)
		result += String.fromCharCode(...bytes.subarray(at, at + chunkBytes));
	return result;
}

export function fromByteString(text: string): string {
	if (!beyondAscii.test(text)) return text;
	const bytes = new Uint8Array(text.length);
	for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at);
	return textOfBytes(bytes);
}

/** The value of an option such as `cut -d`, as a byte string. */
export function readSeparator(call: Call, letter: string): string | undefined {
	const values = call.valuesOf(letter).map(toByteString);
	if (values.length > 1) call.unsupported(`give -${letter} only once`);
	const [value] = values;
	if (value === "" || value === "\n" || value === "\\0") call.unsupported(`this value of -${letter} is not supported`);
	if (value !== undefined && value.length > 1)
		call.refuse(`the separator after -${letter} must be one ASCII character`);
	return value;
}
