import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { record } from "../../../test/support/sessions/recorded-run.ts";
import { thumbnailBuckets, thumbnailMarksMax, thumbnailView } from "../../contract/library-views.ts";
import { openSession } from "../session-store/reader.ts";
import { buildThumbnail } from "./thumbnails.ts";

let folder = "";
beforeAll(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-thumbnails-"));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe.each([
	[0, "full"],
	[700, "full"],
	[30_000, "full"],
	[30_000, "messages"],
	[270_000, "summary"],
] as const)("the thumbnail of %i events at detail %s", (eventCount, detail) => {
	test("approximates the event counts, marks the commands and matches its schema", () => {
		const path = join(folder, `${eventCount}-${detail}.quorate`);
		const recorded = record(path, detail, eventCount);
		const session = openSession(path, { depth: "structure" });
		try {
			const thumbnail = buildThumbnail(session, 0);
			expect(thumbnailView.parse(thumbnail)).toEqual(thumbnail);
			const { untilUs } = session.head(0);
			const exactCounts = new Array<number>(thumbnailBuckets).fill(0);
			for (const atUs of recorded.timesUs) {
				const bucket = Math.min(thumbnailBuckets - 1, Math.floor((atUs * thumbnailBuckets) / (untilUs + 1)));
				exactCounts[bucket] = (exactCounts[bucket] as number) + 1;
			}
			// A bucket's error is at most the two sampled segments at its edges.
			const tolerance = eventCount <= 4_096 ? 1 : 2 * 1_024 * Math.ceil(eventCount / 1_024 / 256);
			for (const [bucket, count] of thumbnail.counts.entries())
				expect(Math.abs(count - (exactCounts[bucket] as number))).toBeLessThanOrEqual(tolerance);
			const sum = thumbnail.counts.reduce((total, count) => total + count, 0);
			expect(Math.abs(sum - recorded.events.length)).toBeLessThanOrEqual(thumbnailBuckets / 2);
			const commands = [...session.commands(0)];
			expect(thumbnail.marks).toEqual(
				commands
					.slice(0, thumbnailMarksMax)
					.map(({ atUs, line }) => ({ atUs, verb: line.split(" ")[0]?.slice(0, 16) })),
			);
			expect(thumbnail.marksOmitted).toBe(Math.min(1_000, Math.max(0, commands.length - thumbnailMarksMax)));
		} finally {
			session.close();
		}
	});
});
