/** `Buffer`, `TextEncoder` and `TextDecoder`, as far as programs use them for stdin, stdout and ids. */
import { SandboxRefusal } from "../errors.ts";

const base64Digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
/** Keeps the arguments of `String.fromCharCode` within the stack. */
const sliceBytes = 1_024;

/** Converts between text and a binary string, which has one character for each byte. */
interface Encoding {
	toBinary(text: string): string;
	fromBinary(binary: string): string;
}

/** Regroups digits of `fromBits` bits each into digits of `toBits` bits, and pads the last one with zeros. */
function regroup(
	digits: readonly number[],
	{ fromBits, toBits }: { readonly fromBits: number; readonly toBits: number },
): number[] {
	const bits = digits.map((digit) => digit.toString(2).padStart(fromBits, "0")).join("");
	return Array.from({ length: Math.ceil(bits.length / toBits) }, (_, index) =>
		Number.parseInt(bits.substr(index * toBits, toBits).padEnd(toBits, "0"), 2),
	);
}

function toBytes(binary: string): number[] {
	const bytes: number[] = [];
	for (let index = 0; index < binary.length; index++) bytes.push(binary.charCodeAt(index));
	return bytes;
}

function fromBytes(bytes: Uint8Array | readonly number[]): string {
	let binary = "";
	for (let start = 0; start < bytes.length; start += sliceBytes)
		binary += Reflect.apply(String.fromCharCode, null, bytes.slice(start, start + sliceBytes));
	return binary;
}

function decodeUtf8(binary: string): string {
	try {
		return decodeURIComponent(escape(binary));
	} catch {
		// Not UTF-8, as with random bytes.
		return binary.replace(/[\u0080-\u00ff]/g, "\ufffd");
	}
}

function decodeBase64(text: string): string {
	const digits = [...text.replaceAll("-", "+").replaceAll("_", "/")]
		.map((digit) => base64Digits.indexOf(digit))
		.filter((digit) => digit >= 0);
	return fromBytes(regroup(digits, { fromBits: 6, toBits: 8 }).slice(0, Math.floor((digits.length * 6) / 8)));
}

const encodeBase64 = (binary: string): string =>
	regroup(toBytes(binary), { fromBits: 8, toBits: 6 })
		.map((digit) => base64Digits[digit])
		.join("");

const utf8: Encoding = {
	toBinary: (text) => unescape(encodeURIComponent(text.toWellFormed())),
	fromBinary: decodeUtf8,
};
const latin1: Encoding = { toBinary: (text) => text, fromBinary: (binary) => binary };
const encodings: { readonly [name: string]: Encoding } = {
	utf8,
	"utf-8": utf8,
	ascii: latin1,
	latin1,
	binary: latin1,
	hex: {
		toBinary: (text) => text.replace(/../g, (digits) => String.fromCharCode(Number.parseInt(digits, 16))),
		fromBinary: (binary) => toBytes(binary).reduce((text, byte) => text + byte.toString(16).padStart(2, "0"), ""),
	},
	base64: {
		toBinary: decodeBase64,
		fromBinary: (binary) => encodeBase64(binary).padEnd(Math.ceil(binary.length / 3) * 4, "="),
	},
	base64url: {
		toBinary: decodeBase64,
		fromBinary: (binary) => encodeBase64(binary).replaceAll("+", "-").replaceAll("/", "_"),
	},
};

function findEncoding(name = "utf8"): Encoding {
	const encoding = encodings[name.toLowerCase()];
	if (encoding === undefined) throw new SandboxRefusal(`the encoding ${name} is not available in the sandbox`);
	return encoding;
}

export class Bytes extends Uint8Array {
	override toString(encoding?: string): string {
		return findEncoding(encoding).fromBinary(fromBytes(this));
	}

	override indexOf(value: number | string, start?: number): number {
		return typeof value === "string"
			? fromBytes(this).indexOf(utf8.toBinary(value), start)
			: super.indexOf(value, start);
	}

	toJSON(): { readonly type: "Buffer"; readonly data: readonly number[] } {
		return { type: "Buffer", data: [...this] };
	}
}

export const toBuffer = (value: string | ArrayLike<number>, encoding?: string): Bytes =>
	new Bytes(typeof value === "string" ? toBytes(findEncoding(encoding).toBinary(value)) : value);

export const chunkToText = (chunk: unknown): string =>
	chunk instanceof Uint8Array ? decodeUtf8(fromBytes(chunk)) : String(chunk);

export const bufferGlobals = {
	Buffer: Object.assign(Bytes, {
		from: toBuffer,
		alloc: (length: number, fill = 0): Bytes => new Bytes(length).fill(fill),
		concat: (buffers: readonly Uint8Array[]): Bytes => toBuffer(buffers.map(fromBytes).join(""), "latin1"),
		isBuffer: (value: unknown): boolean => value instanceof Bytes,
		byteLength: (value: string | Uint8Array, encoding?: string): number => toBuffer(value, encoding).length,
	}),
	TextEncoder: class {
		encode = (text = ""): Uint8Array => new Uint8Array(toBuffer(text));
	},
	TextDecoder: class {
		decode = (bytes: ArrayLike<number> = []): string => chunkToText(new Uint8Array(bytes));
	},
};
