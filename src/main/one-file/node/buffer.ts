/** `node:buffer`. Adds base64url to the package, and replaces its slow UTF-8 conversions by the browser's. */
import { Buffer as PortableBuffer } from "buffer/index.js";

export const Buffer = PortableBuffer as unknown as typeof globalThis.Buffer;
export type Buffer = globalThis.Buffer<ArrayBuffer>;

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
const { toString: decode, write } = Buffer.prototype;
const { byteLength, from } = Buffer;
const isUtf8Name = (encoding: unknown): boolean => encoding === undefined || encoding === "utf8";

Object.assign(Buffer, {
	from: (value: unknown, ...rest: unknown[]): Buffer =>
		typeof value === "string" && isUtf8Name(rest[0])
			? from(encoder.encode(value).buffer)
			: Reflect.apply(from, Buffer, [value, ...rest]),
	byteLength: (value: string | Uint8Array, encoding?: BufferEncoding): number =>
		typeof value === "string" && isUtf8Name(encoding) ? encoder.encode(value).length : byteLength(value, encoding),
});

Object.assign(Buffer.prototype, {
	toString(this: Buffer, encoding?: BufferEncoding, start?: number, end?: number): string {
		if (isUtf8Name(encoding)) return decoder.decode(this.subarray(start, end));
		if (encoding !== "base64url") return decode.call(this, encoding, start, end);
		return this.toString("base64", start, end).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
	},
	write(this: Buffer, text: string, ...rest: unknown[]): number {
		const [offset] = rest;
		if (rest.length === 1 && typeof offset === "number") return encoder.encodeInto(text, this.subarray(offset)).written;
		return write.call(this, text, ...rest);
	},
});

export { leftOut as isUtf8 } from "./left-out.ts";
