import { expect, test } from "vitest";
import { type DownloadEntry, withDownloads } from "./downloads.ts";
import { type ReceivedFile, receivedFile } from "./records.ts";
import { compareHandInOrders, groupIntoUploads } from "./uploads.ts";

/** A file as `files.json` stores it. */
function storedFile(file: string, archiveSeconds: number, platform: "moodle" | "canvas" = "moodle"): ReceivedFile {
	return receivedFile.parse({
		file,
		source: { stored: file, entries: [] },
		uploader: { platform, id: "51", name: "ruizana" },
		download: archiveSeconds,
		content: { kind: "handIn", hash: file },
	});
}

function earliestFirst(files: readonly ReceivedFile[], entries: readonly DownloadEntry[]): readonly string[] {
	return groupIntoUploads({ files: withDownloads(files, entries), results: [] })
		.toSorted((a, b) => compareHandInOrders(a.order, b.order))
		.map((upload) => upload.files[0]);
}

test.each([1_800_000_000, 50_000_000_000])(
	"the download that was opened last is the latest, even after an archive with the time stamp %d",
	(archiveSeconds) => {
		const entries = [
			{ download: "first", path: "a" },
			{ download: "second", path: "b" },
		];
		expect(earliestFirst([storedFile("a", archiveSeconds), storedFile("b", 1_000)], entries)).toEqual(["a", "b"]);
	},
);

test("time stamps order the archives that were opened together, and those on the command line", () => {
	const files = [storedFile("a", 3_000), storedFile("b", 900), storedFile("c", 2_000)];
	const entries = files.map(({ file }) => ({ download: "only", path: file }));
	expect(earliestFirst(files, entries)).toEqual(["b", "c", "a"]);
	expect(earliestFirst(files, [])).toEqual(["b", "c", "a"]);
});

test("Canvas's file ids take precedence over the order of downloads", () => {
	const [earlier, later] = ["ruizana_51_999_a.quorate", "ruizana_51_1000_a.quorate"];
	const files = [storedFile(later, 1_000, "canvas"), storedFile(earlier, 2_000, "canvas")];
	expect(earliestFirst(files, [])).toEqual([earlier, later]);
});
