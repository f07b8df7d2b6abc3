/** Turns the first bytes of an exported file into lines to read. No DOM access. */
import type { ExportFormat } from "../../../../shared/session/export-formats.ts";

export const excerptBytes = 16_384;
const linesMax = 60;
const lineCharsMax = 2_000;
const dumpRowBytes = 16;

function dumpRow(row: Uint8Array): string {
	const digits = Array.from(row, (byte) => byte.toString(16).padStart(2, "0")).join(" ");
	const characters = String.fromCharCode(...row).replace(/[^\x20-\x7e]/g, ".");
	return `${digits.padEnd(dumpRowBytes * 3)} ${characters}`;
}

function toLines(format: ExportFormat, bytes: Uint8Array): readonly string[] {
	if (format === "pcapng")
		return Array.from({ length: Math.ceil(bytes.length / dumpRowBytes) }, (_, row) =>
			dumpRow(bytes.subarray(row * dumpRowBytes, (row + 1) * dumpRowBytes)),
		);
	// As a stream, so that a character that was cut in two is left out.
	const text = new TextDecoder(format === "csv-excel" ? "utf-16le" : "utf-8").decode(bytes, { stream: true });
	return text.trimEnd().split(/\r?\n/);
}

export function dataExcerpt(
	format: ExportFormat,
	{ bytes, isTruncated }: { readonly bytes: Uint8Array; readonly isTruncated: boolean },
): string {
	const lines = toLines(format, bytes);
	const shown = lines
		.slice(0, linesMax)
		.map((line) => (line.length > lineCharsMax ? `${line.slice(0, lineCharsMax)}…` : line));
	if (isTruncated || lines.length > linesMax) shown.push("…");
	return shown.join("\n");
}
