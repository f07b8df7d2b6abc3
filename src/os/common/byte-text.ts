/**
 * Any bytes as a text, and back without loss. Valid UTF-8 is decoded, and each other byte becomes one of the lone
 * surrogates U+DC80 to U+DCFF. Such a text does not survive the codec, so send it with `packText`. Pure.
 *
 * @source PEP 383, Non-decodable Bytes in System Character Interfaces
 */
import { decodeUtf8, encodeUtf8 } from "./utf8.ts";

const escapeBase = 0xdc00;
/** With the flag `u`, it does not match the second half of a pair. */
export const escapedBytePattern = /[\udc80-\udcff]/gu;
/** A call takes only a limited number of arguments. */
const chunkLength = 8_192;
/** By the length of a sequence: the lowest code point that needs it, and the bits of its first byte. */
const lowestPoints = [0, 0, 0x80, 0x800, 0x1_0000];
const leadBits = [0, 0, 0xc0, 0xe0, 0xf0];

const lengthOfPoint = (point: number): number => lowestPoints.findLastIndex((lowest) => point >= lowest);

/** @returns -1 unless a valid sequence begins here */
function readPoint(bytes: Uint8Array, at: number): number {
	const lead = bytes[at] as number;
	if (lead < 0x80) return lead;
	const length = Math.clz32(~lead << 24);
	if (length < 2 || length > 4) return -1;
	let point = lead & (0x7f >> length);
	for (let index = 1; index < length; index++) {
		const byte = bytes[at + index] ?? 0;
		if ((byte & 0xc0) !== 0x80) return -1;
		point = (point << 6) | (byte & 0x3f);
	}
	const isSurrogate = point >= 0xd800 && point <= 0xdfff;
	return isSurrogate || point > 0x10_ffff || lengthOfPoint(point) !== length ? -1 : point;
}

export function textOfBytes(bytes: Uint8Array): string {
	const decoded = decodeUtf8(bytes);
	if (!decoded.includes("\ufffd")) return decoded;
	let text = "";
	const points: number[] = [];
	for (let at = 0; at < bytes.length;) {
		const point = readPoint(bytes, at);
		points.push(point < 0 ? escapeBase + (bytes[at] as number) : point);
		at += point < 0x80 ? 1 : lengthOfPoint(point);
		if (points.length === chunkLength) text += String.fromCodePoint(...points.splice(0));
	}
	return text + String.fromCodePoint(...points);
}

export function bytesOfText(text: string): Uint8Array {
	if (text.isWellFormed()) return encodeUtf8(text);
	const bytes = new Uint8Array(3 * text.length);
	let end = 0;
	for (let at = 0; at < text.length; at++) {
		const point = text.codePointAt(at) as number;
		if (point < 0x80 || point >> 7 === (escapeBase + 0x80) >> 7) {
			bytes[end++] = point & 0xff;
			continue;
		}
		const length = lengthOfPoint(point);
		bytes[end++] = (leadBits[length] as number) | (point >> (6 * (length - 1)));
		for (let shift = 6 * (length - 2); shift >= 0; shift -= 6) bytes[end++] = 0x80 | ((point >> shift) & 0x3f);
		if (point > 0xffff) at++;
	}
	return bytes.slice(0, end);
}

export type PackedText = string | Uint8Array;

export const packText = (text: string): PackedText => (text.isWellFormed() ? text : bytesOfText(text));
export const unpackText = (packed: PackedText): string => (typeof packed === "string" ? packed : textOfBytes(packed));
