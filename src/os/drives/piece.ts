/**
 * The size of a unit in messages. A unit has many gigabytes and is transferred in a few messages of a few thousand
 * bytes: one byte of a message stands for `megabytesPerByte` of the unit. A lab scales the bandwidth of its links by
 * the same factor. Pure.
 */

export interface UnitWeight {
	readonly unitGigabytes: number;
	readonly pieces: number;
	readonly megabytesPerByte: number;
}

/** Size of a message without data: its header, and the rest of its body. */
const envelopeBytes = 64 + 13;
/** A message can have at most one mebibyte. */
export const pieceBytesMax = 1_000_000;

/** Size of the message for a piece, including its header. */
export function pieceBytes({ unitGigabytes, pieces, megabytesPerByte }: UnitWeight): number {
	return Math.ceil((unitGigabytes * 1_000) / pieces / megabytesPerByte);
}

/** Data for which the message has the right size. */
export function pieceData(weight: UnitWeight): Uint8Array {
	return new Uint8Array(Math.max(0, pieceBytes(weight) - envelopeBytes));
}
