/** Comparison of byte arrays, where Node's `Buffer` is not available. Pure. */
export function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
	return a.length === b.length && a.every((byte, index) => byte === b[index]);
}
