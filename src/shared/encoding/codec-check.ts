/**
 * Scans untrusted MessagePack for anything but plain data: extensions (dates, sets, references, shared structures) and
 * the reserved marker 0xc1. Reads only the markers and allocates nothing. Pure.
 */

/** Payload size for the markers 0xc0 to 0xd3, indexed from 0xc0; -1 if reserved or length-prefixed. */
const fixedBytes: readonly number[] = [
	...[0, -1, 0, 0], // nil, never used, false, true
	...[-1, -1, -1], // bin
	...[-1, -1, -1], // ext
	...[4, 8], // floats
	...[1, 2, 4, 8, 1, 2, 4, 8], // integers
];

/**
 * Whether the encoding has an extension or the reserved marker. Does not detect truncation.
 * @param onText is called for each text with a length prefix
 */
export function hasNonPlainData(
	bytes: Uint8Array,
	onText?: (markerAt: number, start: number, length: number) => void,
): boolean {
	let offset = 0;
	for (let remainingValues = 1; remainingValues > 0 && offset < bytes.length; remainingValues--) {
		const marker = bytes[offset++] as number;
		if (marker < 0x80 || marker >= 0xe0) continue;
		if (marker < 0x90) remainingValues += 2 * (marker & 0x0f);
		else if (marker < 0xa0) remainingValues += marker & 0x0f;
		else if (marker < 0xc0) offset += marker & 0x1f;
		else if (marker < 0xd4) {
			if (marker === 0xc1 || (marker >= 0xc7 && marker <= 0xc9)) return true;
			offset +=
				marker >= 0xc4 && marker <= 0xc6
					? prefixedSize(bytes, offset, marker - 0xc4)
					: (fixedBytes[marker - 0xc0] as number);
		} else if (marker <= 0xd8) {
			// The encoder writes `undefined` as fixext 1 of type 0, which is allowed.
			if (marker !== 0xd4 || bytes[offset] !== 0) return true;
			offset += 2;
		} else if (marker <= 0xdb) {
			const sizeLog2 = marker - 0xd9;
			onText?.(offset - 1, offset + (1 << sizeLog2), readLength(bytes, offset, sizeLog2));
			offset += prefixedSize(bytes, offset, sizeLog2);
		} else {
			const isWide = marker === 0xdd || marker === 0xdf;
			remainingValues += readLength(bytes, offset, isWide ? 2 : 1) * (marker >= 0xde ? 2 : 1);
			offset += isWide ? 4 : 2;
		}
	}
	return false;
}

/** @param sizeLog2 0, 1 or 2 for a big-endian length prefix of one, two or four bytes */
function readLength(bytes: Uint8Array, offset: number, sizeLog2: number): number {
	let length = 0;
	for (let i = 0; i < 1 << sizeLog2; i++) length = length * 256 + (bytes[offset + i] ?? 0);
	return length;
}

/** Size of a length prefix plus its payload. */
function prefixedSize(bytes: Uint8Array, offset: number, sizeLog2: number): number {
	return (1 << sizeLog2) + readLength(bytes, offset, sizeLog2);
}
