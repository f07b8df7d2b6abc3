/**
 * Checksums. CRC-32C protects every chunk in messages and on drives. The checksum of the whole file
 * (../common/content.ts) uses another algorithm, so that a mistake in one of them is detected. Pure.
 *
 * @source Castagnoli et al., Optimization of cyclic redundancy-check codes (1993); RFC 3720, B.4
 */

const table = new Uint32Array(256);
for (let byte = 0; byte < 256; byte++) {
	let value = byte;
	for (let bit = 0; bit < 8; bit++) value = value & 1 ? (value >>> 1) ^ 0x82f63b78 : value >>> 1;
	table[byte] = value;
}

/** CRC-32C: 32 bits; detects every burst of up to 32 wrong bits. */
export function crc32c(bytes: Uint8Array): number {
	let crc = 0xffffffff;
	for (let at = 0; at < bytes.length; at++) crc = (crc >>> 8) ^ (table[(crc ^ (bytes[at] as number)) & 255] as number);
	return (crc ^ 0xffffffff) >>> 0;
}
