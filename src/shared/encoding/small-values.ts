/**
 * Fast MessagePack path for small values: most messages hold only a few numbers and short strings. Produces the same
 * bytes as the general encoder (codec.ts), which handles everything else. Pure.
 *
 * @source MessagePack specification
 */
import type { ByteRange } from "./byte-range.ts";
import type { PlainValue } from "./plain-value.ts";

const bytesMax = 1_024;
const target = new Uint8Array(bytesMax);
const targetView = new DataView(target.buffer);
/** The most bytes that are written between two capacity checks. */
const headroomBytes = 40;
const stringLengthMax = 31;
const itemsMax = 15;

const markers = {
	map: 0x80,
	list: 0x90,
	text: 0xa0,
	nil: 0xc0,
	false: 0xc2,
	true: 0xc3,
	float: 0xcb,
	uint8: 0xcc,
	uint16: 0xcd,
	uint32: 0xce,
} as const;

/** @returns the encoding, which the next call overwrites, or null if the value needs the general encoder */
export function encodeSmall(value: PlainValue): ByteRange | null {
	const end = write(value, 0);
	return end < 0 ? null : { bytes: target, start: 0, end };
}

/** @returns the offset after the value, or -1 if it needs the general encoder */
function write(value: PlainValue | undefined, offset: number): number {
	if (offset > bytesMax - headroomBytes) return -1;
	if (typeof value === "number") return writeNumber(value, offset);
	if (typeof value === "string") return writeString(value, offset);
	if (typeof value === "boolean") target[offset] = value ? markers.true : markers.false;
	else if (value === null) target[offset] = markers.nil;
	else if (value === undefined) return -1;
	else if (value.constructor === Object) return writeMap(value as { readonly [key: string]: PlainValue }, offset);
	else return Array.isArray(value) && value.constructor === Array ? writeList(value, offset) : -1;
	return offset + 1;
}

function writeNumber(value: number, offset: number): number {
	if (value >>> 0 !== value) {
		if (value >> 0 === value) return -1;
		target[offset] = markers.float;
		targetView.setFloat64(offset + 1, value);
		return offset + 9;
	}
	if (value < 0x80) {
		target[offset] = value;
		return offset + 1;
	}
	if (value < 0x100) {
		target[offset] = markers.uint8;
		target[offset + 1] = value;
		return offset + 2;
	}
	if (value < 0x10000) {
		target[offset] = markers.uint16;
		target[offset + 1] = value >>> 8;
		target[offset + 2] = value;
		return offset + 3;
	}
	target[offset] = markers.uint32;
	target[offset + 1] = value >>> 24;
	target[offset + 2] = value >>> 16;
	target[offset + 3] = value >>> 8;
	target[offset + 4] = value;
	return offset + 5;
}

function writeString(text: string, offset: number): number {
	const { length } = text;
	if (length > stringLengthMax) return -1;
	target[offset] = markers.text | length;
	for (let i = 0; i < length; i++) {
		const code = text.charCodeAt(i);
		if (code >= 0x80) return -1;
		target[offset + 1 + i] = code;
	}
	return offset + 1 + length;
}

function writeMap(value: { readonly [key: string]: PlainValue }, offset: number): number {
	let end = offset + 1;
	let count = 0;
	// biome-ignore lint/suspicious/noForIn: avoids allocating a key array; a plain object inherits no enumerable keys
	for (const key in value) {
		end = writeString(key, end);
		if (end < 0) return -1;
		end = write(value[key], end);
		if (end < 0) return -1;
		count++;
	}
	target[offset] = markers.map | count;
	return count > itemsMax ? -1 : end;
}

function writeList(value: readonly PlainValue[], offset: number): number {
	if (value.length > itemsMax) return -1;
	target[offset] = markers.list | value.length;
	let end = offset + 1;
	for (let i = 0; i < value.length && end >= 0; i++) end = write(value[i], end);
	return end;
}

// --- decoding

/** Must be a power of two. */
const cacheSize = 1_024;
/** Direct-mapped caches of recently decoded strings, because the same names recur. */
const keyCache = new Array<string>(cacheSize).fill("");
const stringCache = new Array<string>(cacheSize).fill("");

let source: Uint8Array = target;
let position = 0;
let sourceEnd = 0;

/** @returns undefined if the input needs the general decoder */
export function decodeSmall({ bytes, start, end }: ByteRange): PlainValue | undefined {
	if (end - start > bytesMax) return undefined;
	source = bytes;
	position = start;
	sourceEnd = end;
	const value = read();
	return position === end ? value : undefined;
}

function read(): PlainValue | undefined {
	if (position >= sourceEnd) return undefined;
	const marker = source[position++] as number;
	if (marker < markers.map) return marker;
	if (marker < markers.list) return readMap(marker & 0x0f);
	if (marker < markers.text) return readList(marker & 0x0f);
	if (marker < markers.nil) return readString(marker & 0x1f);
	switch (marker) {
		case markers.nil:
			return null;
		case markers.false:
			return false;
		case markers.true:
			return true;
		case markers.uint8:
			return readUint(1);
		case markers.uint16:
			return readUint(2);
		case markers.uint32:
			return readUint(4);
		default:
			return undefined;
	}
}

function readUint(byteCount: number): number | undefined {
	if (position + byteCount > sourceEnd) return undefined;
	let value = 0;
	for (let i = 0; i < byteCount; i++) value = (value << 8) | (source[position++] as number);
	return value >>> 0;
}

function readKey(length: number): string | undefined {
	if (position + length > sourceEnd) return undefined;
	const slot = cacheSlot(length);
	const cached = keyCache[slot] as string;
	if (tryConsume(cached, length)) return cached;
	const text = readAscii(length);
	if (text === undefined) return undefined;
	// Cache the internalised string; otherwise V8 would look the key up in its string table on every use.
	const [key] = Object.keys({ [text]: null }) as [string];
	keyCache[slot] = key;
	return key;
}

function readString(length: number): string | undefined {
	if (position + length > sourceEnd) return undefined;
	const slot = cacheSlot(length);
	const cached = stringCache[slot] as string;
	if (tryConsume(cached, length)) return cached;
	const text = readAscii(length);
	if (text !== undefined) stringCache[slot] = text;
	return text;
}

/** Hashes the length and three characters of the string at the current position. */
function cacheSlot(length: number): number {
	if (length < 2) return length === 0 ? 0 : (source[position] as number);
	const last = position + length - 1;
	return (
		(length * 97 + (source[position] as number) * 31 + (source[last - 1] as number) * 13 + (source[last] as number)) &
		(cacheSize - 1)
	);
}

/** Consumes `text` if it is next in the input. */
function tryConsume(text: string, length: number): boolean {
	if (text.length !== length) return false;
	for (let i = 0; i < length; i++) if (text.charCodeAt(i) !== source[position + i]) return false;
	position += length;
	return true;
}

function readAscii(length: number): string | undefined {
	const end = position + length;
	let text = "";
	while (position < end) {
		const code = source[position++] as number;
		if (code >= 0x80) return undefined;
		text += String.fromCharCode(code);
	}
	return text;
}

function readMap(count: number): PlainValue | undefined {
	const map: { [key: string]: PlainValue } = {};
	for (let i = 0; i < count; i++) {
		const marker = source[position++] as number;
		if ((marker & 0xe0) !== markers.text) return undefined;
		const key = readKey(marker & 0x1f);
		const value = read();
		if (key === undefined || value === undefined || key === "__proto__") return undefined;
		map[key] = value;
	}
	return map;
}

function readList(count: number): PlainValue | undefined {
	const list: PlainValue[] = [];
	for (let i = 0; i < count; i++) {
		const value = read();
		if (value === undefined) return undefined;
		list.push(value);
	}
	return list;
}
