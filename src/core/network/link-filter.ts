/** Decides which messages the filter of a link drops. Pure. */
import { decodeRange, type PlainValue } from "../../shared/codec.ts";
import type { ByteRange } from "../../shared/encoding/byte-range.ts";

function containsDigits(value: PlainValue, digits: string): boolean {
	if (value === null || value instanceof Uint8Array) return false;
	if (typeof value !== "object") return String(value).includes(digits);
	const parts: readonly PlainValue[] = Array.isArray(value) ? value : Object.entries(value);
	return parts.some((part) => containsDigits(part, digits));
}

/** Whether a number, a text or a key in the body contains the filter's digits. A program's body is a JSON text. */
export function matchesFilter(body: ByteRange, filter: number): boolean {
	return containsDigits(decodeRange(body), String(filter));
}
