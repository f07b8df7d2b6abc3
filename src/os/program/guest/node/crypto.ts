/** The random functions of `node:crypto`, from the node's seeded stream. */
import { random } from "../random.ts";
import { Bytes } from "./buffer.ts";

const below = (limit: number): number => Math.floor(random() * limit);
const hexDigits = (count: number): string =>
	below(2 ** (4 * count))
		.toString(16)
		.padStart(count, "0");

function fillRandomly<View extends ArrayBufferView>(view: View): View {
	const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
	for (let index = 0; index < bytes.length; index++) bytes[index] = below(256);
	return view;
}

/** Version 4 (RFC 9562). */
const randomUUID = (): string =>
	`${hexDigits(8)}-${hexDigits(4)}-4${hexDigits(3)}-${"89ab"[below(4)]}${hexDigits(3)}-${hexDigits(12)}`;

export const webcrypto = { randomUUID, getRandomValues: fillRandomly };

export const cryptoModule = {
	...webcrypto,
	webcrypto,
	randomFillSync: fillRandomly,
	randomBytes: (length: number): Bytes => fillRandomly(new Bytes(length)),
	randomInt: (first: number, second?: number): number =>
		second === undefined ? below(first) : first + below(second - first),
};
