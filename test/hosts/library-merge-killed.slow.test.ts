/** Copies both libraries before every rename and removal of a merge, which is what a kill at that moment leaves. */
import { cpSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { newRecord, OwnerRecords } from "../../src/main/lab-service/library/owner-records.ts";
import { listFiles } from "../../src/main/library-merge/file-tree.ts";
import { describeProgress, practise, SchoolComputer, writeFiles } from "../support/hosts/school-computer.ts";
import { createHandIn, makeTestAssignment } from "../support/teaching/assignment.ts";
import { CourseAuthor, quizLesson } from "../support/teaching/course.ts";
import { Marker } from "../support/teaching/marker.ts";
import { TempFolder } from "../support/temp-folder.ts";

const hooks = vi.hoisted(() => ({ beforeChange: (): void => {} }));

vi.mock(import("../../src/main/files/held-file.ts"), async (importOriginal) => {
	const original = await importOriginal();
	const hooked =
		<Args extends unknown[], Result>(change: (...args: Args) => Result) =>
		(...args: Args): Result => {
			hooks.beforeChange();
			return change(...args);
		};
	const { move, moveSync, remove, removeSync } = original;
	return { move: hooked(move), moveSync: hooked(moveSync), remove: hooked(remove), removeSync: hooked(removeSync) };
});

test("a merge that is killed at any step is completed by the next start, with the same result", async () => {
	const [school, snapshots] = [new SchoolComputer(), new TempFolder()];
	onTestFinished(() => {
		for (const folder of [school.root, snapshots]) folder.remove();
	});
	const { home, library } = school;
	const key = await makeTestAssignment({ seeds: 1 });
	const markerIn = (folder: string): Marker => new Marker(join(folder, ".marking", key.assignment.id), key);
	const work = async (folder: string, name: string, digit: string): Promise<void> => {
		writeFiles(folder, { "run.quorate": name, ".layouts/run.json": name, "labs/shop/lab.yaml": name });
		new CourseAuthor(folder).addLesson("quiz", quizLesson.replace("lab: ping", `lab: shop # ${name}`));
		const owner = practise(folder, { digit, name: "Ida", lesson: "quiz" });
		new OwnerRecords(folder, "sessions").write("run", newRecord(owner));
		const handIn = createHandIn({ folder: snapshots.path, key, student: { name, number: "" } });
		await markerIn(folder).folder.add(handIn, { name: "work.quorate", download: name });
		await markerIn(folder).give(name, `${key.parts[0]?.cases[0]?.id}/why`, { points: Number(digit) });
	};
	writeFiles(home, { "labs/edited/lab.yaml": "old", "labs/edited/guide.md": "old" });
	await school.start();
	await work(library, "Ada", "1");
	await school.duringOutage(async () => {
		await work(home, "Bob", "2");
		writeFiles(home, { "labs/edited/lab.yaml": "new" });
	});

	const describeLibrary = () => ({
		files: listFiles(library)
			.filter((path) => !/\.db$|\.partial$|-lock$|\/marks\//.test(path))
			.map((path) => [path, readFileSync(join(library, path), "latin1")]),
		progress: describeProgress(library),
		marks: markerIn(library).folder.store.read((tables) => tables.marks().map(({ value }) => value.points)),
	});
	let steps = 0;
	hooks.beforeChange = () =>
		cpSync(school.root.path, snapshots.file(String(steps++)), { recursive: true, preserveTimestamps: true });
	await school.start().finally(() => {
		hooks.beforeChange = () => {};
	});
	const expected = describeLibrary();
	expect(expected).toMatchObject({ progress: ["Ida: quiz quiz-2"], marks: [1, 2] });
	expect(steps).toBeGreaterThan(20);

	for (let step = 0; step < steps; step++) {
		rmSync(school.root.path, { recursive: true });
		cpSync(snapshots.file(String(step)), school.root.path, { recursive: true, preserveTimestamps: true });
		await school.start();
		expect(describeLibrary(), `killed before step ${step}`).toEqual(expected);
		expect(await school.start(), `killed before step ${step}`).toEqual({ folder: library });
		expect(describeProgress(home), `killed before step ${step}`).toEqual([]);
	}
});
