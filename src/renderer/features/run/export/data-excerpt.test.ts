import { expect, test } from "vitest";
import { dataExcerpt } from "./data-excerpt.ts";

test("the table for Excel is read as UTF-16, without its byte order mark", () => {
	const bytes = Buffer.from("\ufeffnode\ttext\r\nweb-1\tgrün\r\n", "utf16le");
	expect(dataExcerpt("csv-excel", { bytes, isTruncated: false })).toBe("node\ttext\nweb-1\tgrün");
});

test("a file that is cut inside a character ends before it, with an ellipsis", () => {
	const bytes = Buffer.from("grün").subarray(0, 3);
	expect(dataExcerpt("csv", { bytes, isTruncated: true })).toBe("gr\n…");
});

test("packets are shown as bytes, beside their printable characters", () => {
	const bytes = Buffer.from("\n\rping");
	expect(dataExcerpt("pcapng", { bytes, isTruncated: false })).toMatch(/^0a 0d 70 69 6e 67 +\.\.ping$/);
});
