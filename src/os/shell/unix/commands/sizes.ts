/** Sizes as `df -h` prints them. Pure. */

const kibibyte = 1_024;
const units = ["K", "M", "G", "T"];

/** `14`, `385K`, `1.6M`, `16M`: rounded up, with one decimal below 10. */
export function formatSize(bytes: number): string {
	if (bytes < kibibyte) return String(bytes);
	let size = bytes / kibibyte;
	let unit = 0;
	while (Math.ceil(size) >= kibibyte && unit < units.length - 1) {
		size /= kibibyte;
		unit++;
	}
	const tenths = Math.ceil(size * 10);
	return `${tenths < 100 ? (tenths / 10).toFixed(1) : Math.ceil(size)}${units[unit]}`;
}
