/**
 * msgpackr decodes long texts with a default `TextDecoder`, which drops a leading U+FEFF, and has no option to keep it.
 * So each such text gets a second mark before it is decoded. Pure.
 */
import type { ByteRange } from "./byte-range.ts";
import { hasNonPlainData } from "./codec-check.ts";

const mark = [0xef, 0xbb, 0xbf] as const;
/** msgpackr decodes texts up to this size by itself. */
const shortTextBytesMax = 64;
const longTextMarker = 0xdb;
const longTextHeaderBytes = 5;

const isMarkAt = (bytes: Uint8Array, at: number): boolean => mark.every((byte, index) => bytes[at + index] === byte);

function containsMark(bytes: Uint8Array): boolean {
	for (let at = bytes.indexOf(mark[0]); at >= 0; at = bytes.indexOf(mark[0], at + 1))
		if (isMarkAt(bytes, at)) return true;
	return false;
}

/** @returns the same range unless a long text in it begins with the mark */
export function doubleByteOrderMarks(range: ByteRange): ByteRange {
	if (range.end - range.start <= shortTextBytesMax) return range;
	const source = range.bytes.subarray(range.start, range.end);
	if (!containsMark(source)) return range;
	const texts: { readonly markerAt: number; readonly start: number; readonly length: number }[] = [];
	hasNonPlainData(source, (markerAt, start, length) => {
		if (length > shortTextBytesMax && isMarkAt(source, start)) texts.push({ markerAt, start, length });
	});
	if (texts.length === 0) return range;
	const bytes = new Uint8Array(source.length + texts.length * (longTextHeaderBytes + mark.length));
	const view = new DataView(bytes.buffer);
	let [copied, end] = [0, 0];
	const append = (part: ArrayLike<number>): void => {
		bytes.set(part, end);
		end += part.length;
	};
	for (const { markerAt, start, length } of texts) {
		append(source.subarray(copied, markerAt));
		view.setUint8(end, longTextMarker);
		view.setUint32(end + 1, mark.length + length);
		end += longTextHeaderBytes;
		append(mark);
		copied = start;
	}
	append(source.subarray(copied));
	return { bytes, start: 0, end };
}
