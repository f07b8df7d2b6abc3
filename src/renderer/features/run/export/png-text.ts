/**
 * Inserts texts and the resolution after a PNG's header chunk. No DOM access.
 *
 * @source PNG (ISO/IEC 15948), 5.3 chunks and their checksum, 11.3.4 texts, 11.3.5.3 pHYs
 */

export interface PngText {
	/** 1 to 79 Latin-1 characters. */
	readonly keyword: string;
	readonly text: string;
}

const signatureBytes = 8;
/** Size of a chunk's length, type and CRC fields. */
const chunkOverheadBytes = 12;
const widthOffset = 16;
const metreUnit = 1;

const crcTable = Uint32Array.from({ length: 256 }, (_, value) => {
	let crc = value;
	for (let bit = 0; bit < 8; bit++) crc = (crc & 1) === 0 ? crc >>> 1 : (crc >>> 1) ^ 0xedb88320;
	return crc;
});

function crc32(bytes: Uint8Array): number {
	let crc = 0xffffffff;
	for (const byte of bytes) crc = (crc >>> 8) ^ (crcTable[(crc ^ byte) & 0xff] as number);
	return ~crc >>> 0;
}

function encodeChunk(type: "tEXt" | "iTXt" | "pHYs", content: Uint8Array): Uint8Array {
	const bytes = new Uint8Array(content.length + chunkOverheadBytes);
	const view = new DataView(bytes.buffer);
	view.setUint32(0, content.length);
	bytes.set(new TextEncoder().encode(type), 4);
	bytes.set(content, 8);
	view.setUint32(content.length + 8, crc32(bytes.subarray(4, content.length + 8)));
	return bytes;
}

/** Uses the widely supported tEXt for ASCII, and uncompressed UTF-8 iTXt otherwise. */
function encodeTextChunk({ keyword, text }: PngText): Uint8Array {
	const sanitised = text.replaceAll("\0", " ");
	const isAscii = /^[\x20-\x7e\n]*$/.test(sanitised);
	return encodeChunk(
		isAscii ? "tEXt" : "iTXt",
		new TextEncoder().encode(isAscii ? `${keyword}\0${sanitised}` : `${keyword}\0\0\0\0\0${sanitised}`),
	);
}

/** @param png a complete PNG file */
export function insertTextChunks(png: Uint8Array, texts: readonly PngText[]): Uint8Array<ArrayBuffer> {
	return insertChunks(png, texts.map(encodeTextChunk));
}

/** Tells word processors how wide to print the picture. A PNG that has a resolution keeps it. */
export function withResolution(png: Uint8Array, widthMetres: number): Uint8Array {
	const view = new DataView(png.buffer, png.byteOffset, png.byteLength);
	for (let offset = signatureBytes; offset < png.length; offset += chunkOverheadBytes + view.getUint32(offset))
		if (new TextDecoder().decode(png.subarray(offset + 4, offset + 8)) === "pHYs") return png;
	const pixelsPerMetre = Math.round(view.getUint32(widthOffset) / widthMetres);
	const content = new DataView(new ArrayBuffer(9));
	content.setUint32(0, pixelsPerMetre);
	content.setUint32(4, pixelsPerMetre);
	content.setUint8(8, metreUnit);
	return insertChunks(png, [encodeChunk("pHYs", new Uint8Array(content.buffer))]);
}

function insertChunks(png: Uint8Array, chunks: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
	const view = new DataView(png.buffer, png.byteOffset, png.byteLength);
	const headerEnd = signatureBytes + chunkOverheadBytes + view.getUint32(signatureBytes);
	const parts = [png.subarray(0, headerEnd), ...chunks, png.subarray(headerEnd)];
	const result = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
	let offset = 0;
	for (const part of parts) {
		result.set(part, offset);
		offset += part.length;
	}
	return result;
}
