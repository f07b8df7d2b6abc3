// Also runs under Wine.
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { planStrayExclusions } from "../../../src/teaching/marking/stray-hand-ins.ts";
import { createHandIn, makeTestAssignment } from "../../support/teaching/assignment.ts";
import { Marker } from "../../support/teaching/marker.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

test("another assignment's hand-in is excluded only beside a good one, and no points change", async () => {
	const key = await makeTestAssignment({ seeds: 1 });
	const otherId = [...key.assignment.id].reverse().join("");
	const otherKey = { ...key, assignment: { ...key.assignment, id: otherId, title: "Other week" } };
	const handIn = (id: number, usedKey: typeof key): Uint8Array =>
		readFileSync(
			createHandIn({ folder: folder.path, key: usedKey, student: { name: `Student ${id}`, number: `4100${id}` } }),
		);
	const marker = new Marker(folder.file("marker"), key);
	marker.receive({
		"good.quorate": handIn(1, key),
		"stray.quorate": handIn(1, otherKey),
		"only.quorate": handIn(2, otherKey),
	});
	const before = await marker.results();
	expect(before.students[0]?.notes).not.toEqual([]);

	marker.apply(...planStrayExclusions(marker.folder.load().records(), before));

	const after = await marker.results();
	expect(Object.fromEntries(after.files.map(({ file, status }) => [file, status]))).toEqual({
		"good.quorate": "marked",
		"stray.quorate": "skipped",
		"only.quorate": "unreadable",
	});
	expect(after.students[0]?.notes).toEqual([]);
	expect(after.students.map(({ points }) => points)).toEqual(before.students.map(({ points }) => points));
	expect(planStrayExclusions(marker.folder.load().records(), after)).toEqual([]);
});
