/**
 * The binary encoding of plain data: message bodies, event bodies, disk files and ring frames. MessagePack without the
 * extensions that could carry code, object identity or shared structures.
 *
 * Deliberately pure JavaScript, to get the same bytes on every machine (see docs/development/adr/0003-codec.md).
 */
import { Packr, RESET_BUFFER_MODE, REUSE_BUFFER_MODE } from "msgpackr/pack";
import { Unpackr } from "msgpackr/unpack";
import { doubleByteOrderMarks } from "./encoding/byte-order-marks.ts";
import { type ByteRange, copyBytes, fullRange } from "./encoding/byte-range.ts";
import { hasNonPlainData } from "./encoding/codec-check.ts";
import type { PlainValue } from "./encoding/plain-value.ts";
import { decodeSmall, encodeSmall } from "./encoding/small-values.ts";
import { QuorateError } from "./errors.ts";

export type { PlainValue } from "./encoding/plain-value.ts";

const options = {
	useRecords: false,
	moreTypes: false,
	bundleStrings: false,
	mapsAsObjects: true,
	int64AsType: "number",
	copyBuffers: true,
	variableMapSize: true,
	// The one-file page's Buffer has a `toJSON` that msgpackr does not recognise, and would be encoded as an object.
	useToJSON: false,
} as const;
const packr = new Packr(options);
const unpackr = new Unpackr(options);

/** Result of `pack` in buffer-reuse mode. */
type ReusedBuffer = Uint8Array & { readonly start: number; readonly end: number };
const reuseBufferMode = (REUSE_BUFFER_MODE | RESET_BUFFER_MODE) as never;

/** Returns a view of a shared buffer that the next call overwrites; copy it immediately. */
export function encodeTransient(value: PlainValue): ByteRange {
	return encodeSmall(value) ?? encodeAny(value);
}

/** General, slower path of `encodeTransient` for values of any size. */
export function encodeAny(value: PlainValue): ByteRange {
	const target = packr.pack(value, reuseBufferMode) as Uint8Array as ReusedBuffer;
	return { bytes: target, start: target.start, end: target.end };
}

/** Returns a new array that the caller owns. */
export function encode(value: PlainValue): Uint8Array {
	const { bytes, start, end } = encodeTransient(value);
	const copy = new Uint8Array(end - start);
	copyBytes(bytes, start, end, copy, 0);
	return copy;
}

/**
 * Inputs up to this size are copied here for decoding. The decoder creates a DataView per input buffer; with a million
 * small messages, those views would be most of a run's garbage.
 */
const scratch = new Uint8Array(4_096);

/**
 * @throws QuorateError `internal` if the bytes do not encode plain data (callers that read files map it to another
 * code)
 */
export function decode(bytes: Uint8Array): PlainValue {
	if (hasNonPlainData(bytes)) throw new QuorateError("internal", "undecodable value: it holds what is no plain data");
	return decodeRange(fullRange(bytes));
}

/**
 * Skips validation: only for trusted output of `encode`.
 * @throws QuorateError `internal` if the bytes cannot be decoded
 */
export function decodeRange(range: ByteRange): PlainValue {
	const value = decodeSmall(range);
	return value === undefined ? decodeAny(range) : value;
}

/** General, slower path of `decodeRange` for values of any size. */
export function decodeAny(range: ByteRange): PlainValue {
	const { bytes, start, end } = doubleByteOrderMarks(range);
	try {
		// Copy into a plain Uint8Array: decoding a Node Buffer would hand Buffers to programs.
		if (end - start > scratch.length)
			return unpackr.unpack(new Uint8Array(bytes.subarray(start, end)) as never) as PlainValue;
		copyBytes(bytes, start, end, scratch, 0);
		return unpackr.unpack(scratch as never, (end - start) as never) as PlainValue;
	} catch (error) {
		throw new QuorateError("internal", `undecodable value: ${(error as Error).message}`);
	}
}
