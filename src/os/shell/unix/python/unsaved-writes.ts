/**
 * The writes that a process has flushed, but not yet saved. A laptop's kernel keeps them when their process is killed, and
 * so does the home. Pure.
 */

export interface UnsavedWrite {
	readonly content: Uint8Array;
	/** Where it begins, and the file's size afterwards. Null: at the end of the file, which others may append to. */
	readonly place: { readonly position: number; readonly size: number } | null;
}

export function applyWrites(before: Uint8Array, writes: readonly UnsavedWrite[]): Uint8Array {
	let size = before.length;
	let sizeMax = size;
	const placed = writes.map(({ content, place }) => {
		const position = place?.position ?? size;
		size = Math.max(place?.size ?? 0, position + content.length);
		sizeMax = Math.max(sizeMax, size);
		return { content, position };
	});
	const file = new Uint8Array(sizeMax);
	file.set(before);
	// A process fills a gap with zeros by itself, so no byte from before a truncation remains.
	for (const { content, position } of placed) file.set(content, position);
	return file.slice(0, size);
}
