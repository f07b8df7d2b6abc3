/**
 * A film consists of segments of equal length. Their bytes are computed from the name of the film and the number of the
 * segment, so an invariant can check what a player showed. A film can have several renditions, each with half the bit
 * rate of the one before. Pure.
 */

export type FilmShape = {
	readonly segments: number;
	readonly segmentUs: number;
	readonly segmentBytes: number;
};

/** One rendition of a film: size of a segment, and a checksum for each one. */
export type Rendition = { readonly segmentBytes: number; readonly checksums: readonly number[] };

/**
 * The first answer to a player: properties of the original film, and renditions with lower bit rates, highest first.
 */
export type Manifest = FilmShape & Rendition & { readonly poorer?: readonly Rendition[] };

export const segmentsMax = 10_000;
export const segmentBytesMax = 262_144;
export const renditionsMax = 5;

/** @returns the properties of a film with this duration, in whole segments */
export function shapeOf({
	lengthUs,
	segmentUs,
	bitsPerSecond,
}: {
	readonly lengthUs: number;
	readonly segmentUs: number;
	readonly bitsPerSecond: number;
}): FilmShape {
	const segmentBytes = Math.max(1, Math.floor((bitsPerSecond * segmentUs) / 8_000_000));
	return { segments: Math.max(1, Math.floor(lengthUs / segmentUs)), segmentUs, segmentBytes };
}

/** Size of a segment of a rendition. */
export function renditionBytes({ segmentBytes }: Pick<FilmShape, "segmentBytes">, rendition: number): number {
	let bytes = segmentBytes;
	for (let poorer = 0; poorer < rendition; poorer++) bytes = Math.max(1, Math.floor(bytes / 2));
	return bytes;
}

/** Highest bit rate first. */
export function renditionsOf({ segmentBytes, checksums, poorer = [] }: Manifest): readonly Rendition[] {
	return [{ segmentBytes, checksums }, ...poorer];
}

/** Bit rate in whole kilobits per second. */
export function kilobitsPerSecond(segmentBytes: number, segmentUs: number): number {
	return Math.round((segmentBytes * 8_000) / segmentUs);
}

export function isManifest(value: unknown): value is Manifest {
	if (typeof value !== "object" || value === null) return false;
	const { segments, segmentUs, poorer = [] } = value as { readonly [field: string]: unknown };
	if (!isCount(segments, segmentsMax) || !isCount(segmentUs, 3_600_000_000) || !isRendition(value, segments))
		return false;
	return (
		Array.isArray(poorer) &&
		poorer.length < renditionsMax &&
		poorer.every((rendition) => isRendition(rendition, segments))
	);
}

function isCount(number: unknown, most: number): number is number {
	return Number.isSafeInteger(number) && (number as number) >= 1 && (number as number) <= most;
}

function isRendition(value: unknown, segments: number): value is Rendition {
	if (typeof value !== "object" || value === null) return false;
	const { segmentBytes, checksums } = value as { readonly [field: string]: unknown };
	return (
		isCount(segmentBytes, segmentBytesMax) &&
		Array.isArray(checksums) &&
		checksums.length === segments &&
		checksums.every((sum) => Number.isSafeInteger(sum))
	);
}
