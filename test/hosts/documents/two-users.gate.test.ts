/** Two students share a computer and have copies of one handout. Neither ever gets the other's notes unasked. */
import { copyFileSync, existsSync, mkdirSync, readFileSync, renameSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, test } from "vitest";
import { Choices } from "../../../src/engine/faults/choices.ts";
import { firstSeeds } from "../../support/depth.ts";
import { Desk, fixturePath, notesIn } from "./desk.ts";

const handout = fixturePath("sessions/78f5550/ping.quorate");
const stepCount = 30;

/** A USB stick with one file. Both sticks appear under the same folder, so only one is plugged in at a time. */
class Student {
	readonly name: string;
	readonly notes: string[] = [];
	fileName = "handout.quorate";
	/** The session with this student's unsaved notes. */
	unsaved: string | null = null;
	readonly #desk: Desk;

	constructor(desk: Desk, name: string) {
		this.#desk = desk;
		this.name = name;
		mkdirSync(this.#pocket);
		copyFileSync(handout, join(this.#pocket, this.fileName));
	}

	get #pocket(): string {
		return this.#desk.home.file(`pocket of ${this.name}`);
	}

	async withStick(drive: string, use: (folder: string) => Promise<void>): Promise<void> {
		const folder = this.#desk.home.file(drive);
		renameSync(this.#pocket, folder);
		await use(folder);
		renameSync(folder, this.#pocket);
	}

	/** Answers the question truthfully. */
	async open(path: string, way: "open" | "upload"): Promise<string> {
		const desk = this.#desk;
		const opened = await desk[way](path);
		const offered = await desk.listEarlierWork(opened);
		const own = this.unsaved !== null && offered.includes(this.unsaved) ? this.unsaved : null;
		return offered.length === 0 ? opened : desk.decide(opened, own);
	}
}

const notesOf = (desk: Desk, session: string): unknown[] => notesIn(join(desk.lab.folder, `${session}.quorate`));

test.each(firstSeeds(3, 40))("seed %i: each student sees all of their own notes, and no others", async (seed) => {
	const desk = await Desk.forTest();
	const choices = new Choices(seed);
	const students = [new Student(desk, "first")];
	await desk.restart(); // also gives the second file a later time of creation
	students.push(new Student(desk, "second"));
	const handoutNotes = notesIn(handout);
	const way = seed % 3 === 0 ? "upload" : "open";
	for (let step = 0; step < stepCount; step++) {
		const student = choices.pick(students);
		await student.withStick(choices.pick(["E", "E", "F"]), async (folder) => {
			const oldPath = join(folder, student.fileName);
			const change = choices.pick(["none", "none", "move", "copy"]);
			if (change !== "none") student.fileName = `step ${step}.quorate`;
			const path = join(folder, student.fileName);
			if (change === "move") renameSync(oldPath, path);
			if (change === "copy") {
				copyFileSync(oldPath, path);
				renameSync(oldPath, desk.home.file(`given away ${step}`));
			}
			const session = await student.open(path, way);
			expect(notesOf(desk, session), `step ${step}`).toEqual([...handoutNotes, ...student.notes]);
			if (choices.pick([true, false])) {
				student.notes.push(`${student.name} ${step}`);
				await desk.addNote(session, `${student.name} ${step}`);
				student.unsaved = session;
			}
			if (way === "upload" || choices.pick([true, true, true, true, false])) return;
			expect(await desk.save(session)).toMatchObject({ kind: "saved" });
			expect(notesIn(path)).toEqual([...handoutNotes, ...student.notes]);
			student.unsaved = null;
		});
	}
});

test("Save does not write to another student's copy that has taken the place of the file", async () => {
	const desk = await Desk.forTest();
	const path = desk.place("handout.quorate");
	const session = await desk.open(path);
	await desk.addNote(session, "mine");
	renameSync(path, desk.home.file("unplugged"));
	desk.place(basename(path));
	expect(await desk.save(session)).toEqual({ kind: "cancelled" });
	expect(readFileSync(path).equals(readFileSync(handout))).toBe(true);
});

test("after a no, the same file is not asked about again, and the changes stay in their session", async () => {
	const desk = await Desk.forTest();
	const first = await desk.open(desk.place("first.quorate"));
	await desk.addNote(first, "mine");
	renameSync(desk.home.file("first.quorate"), desk.home.file("unplugged"));
	const path = desk.place("second.quorate");
	const second = await desk.open(path);
	expect(await desk.listEarlierWork(await desk.open(path))).toEqual([first]);
	await desk.decide(second, null);
	expect(await desk.listEarlierWork(await desk.open(path))).toEqual([]);
	await expect(desk.decide(second, first)).rejects.toMatchObject({ code: "usage" });
	expect(existsSync(join(desk.lab.folder, `${second}.quorate`))).toBe(true);
	expect(notesOf(desk, first)).toContain("mine");
});
