/** `node:zlib`. Call `startZstd` first. */
import { deflateSync, inflateSync } from "fflate/browser";
import { compress, decompressAtMost } from "../zstd.ts";
import { Buffer } from "./buffer.ts";

type OutputLimit = { readonly maxOutputLength: number };

export const constants = { ZSTD_c_compressionLevel: 100, ZSTD_d_windowLogMax: 100 } as const;

export const zstdCompressSync = (
	bytes: Uint8Array,
	{ params }: { readonly params: Record<number, number> },
): Uint8Array => compress(bytes, params[constants.ZSTD_c_compressionLevel]);

export const zstdDecompressSync = (bytes: Uint8Array, { maxOutputLength }: OutputLimit): Uint8Array =>
	decompressAtMost(bytes, maxOutputLength);

export const deflateRawSync = (bytes: Uint8Array, _options: { readonly level: number }): Buffer =>
	Buffer.from(deflateSync(bytes));

export function inflateRawSync(bytes: Uint8Array, { maxOutputLength }: OutputLimit): Buffer {
	const inflated = inflateSync(bytes, { out: new Uint8Array(maxOutputLength + 1) });
	if (inflated.length > maxOutputLength) throw new RangeError("the data is larger than allowed");
	return Buffer.from(inflated);
}
