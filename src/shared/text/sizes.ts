/** Formats and parses sizes such as `40KB`. Pure. */

const units: { readonly [unit: string]: number } = { "": 1, B: 1, KB: 1_024, MB: 1_048_576 };

/** `24.0 KB`, the same for every locale. */
export function sizeText(bytes: number): string {
	if (bytes < 1_024) return `${bytes} B`;
	const unit = bytes < 1_048_576 ? 1_024 : 1_048_576;
	const tenths = Math.floor((bytes * 10) / unit);
	return `${Math.floor(tenths / 10)}.${tenths % 10} ${unit === 1_024 ? "KB" : "MB"}`;
}

/** @returns bytes, or undefined if the text is not a valid size */
export function parseSize(text: string): number | undefined {
	const match = /^(\d{1,12})(B|KB|MB)?$/i.exec(text);
	return match === null ? undefined : Number(match[1]) * (units[(match[2] ?? "").toUpperCase()] as number);
}

export const notASize = "a size must be a number with B, KB or MB, such as 40KB";
