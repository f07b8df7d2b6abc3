/** Zstandard in WebAssembly, for the page's archive and for sessions. */
import { decompress, init } from "@bokuweb/zstd-wasm";

export { compress } from "@bokuweb/zstd-wasm";

/** The package's types describe its build for Node, which finds the module by itself. */
export const startZstd: (module: Uint8Array) => Promise<void> = init;

/** Only a content security policy makes a browser refuse an empty module. */
export function isWebAssemblyAllowed(): boolean {
	try {
		const emptyModule = new WebAssembly.Module(new TextEncoder().encode("\0asm\x01\0\0\0"));
		return Boolean(new WebAssembly.Instance(emptyModule));
	} catch {
		return false;
	}
}

const frameMagic = 0xfd2fb528;

/** @returns 0 if the frame declares no size. @source RFC 8878, 3.1.1.1 */
function readContentSize(frame: Uint8Array): number {
	const view = new DataView(frame.buffer, frame.byteOffset, frame.length);
	const descriptor = view.getUint8(4);
	const hasDictionaryOrReservedBit = (descriptor & 0b1011) !== 0;
	if (view.getUint32(0, true) !== frameMagic || hasDictionaryOrReservedBit) throw new RangeError("not a zstd frame");
	const isSingleSegment = (descriptor & 0b10_0000) !== 0;
	const offset = isSingleSegment ? 5 : 6;
	const sizeFlag = descriptor >> 6;
	if (sizeFlag === 0) return isSingleSegment ? view.getUint8(offset) : 0;
	if (sizeFlag === 1) return view.getUint16(offset, true) + 256;
	return sizeFlag === 2 ? view.getUint32(offset, true) : Number(view.getBigUint64(offset, true));
}

/** Checks the declared size first, because the package allocates it. @throws if the frame is invalid or too large */
export function decompressAtMost(frame: Uint8Array, bytesMax: number): Uint8Array {
	if (readContentSize(frame) > bytesMax) throw new RangeError("the data is larger than allowed");
	return decompress(frame, { defaultHeapSize: bytesMax });
}
