/** Making an assignment against a real lab service, without its dialog. */
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { AssignmentMaker, isUnfinished } from "../../../src/renderer/features/teacher/state/assignment-maker.ts";
import { addPickedFiles, noPickedLessons } from "../../../src/renderer/features/teacher/state/picked-lessons.ts";
import { pingLesson } from "../../support/assignment.ts";
import { testLab } from "../../support/lab-window.ts";

const lab = testLab();
afterAll(() => lab.close());

function fillForm(lessonText: string) {
	const errors: unknown[] = [];
	const saved: string[] = [];
	const user = { cancelsSave: false };
	const maker = new AssignmentMaker({
		client: lab.connectClient(),
		fail: (error) => void errors.push(error),
		save: async (ticket) => {
			if (user.cancelsSave) return "cancelled";
			saved.push(readFileSync(lab.service.files.get(ticket).path, "utf8"));
			return "saved";
		},
	});
	maker.edit({
		title: "Week 5",
		seeds: 1,
		picked: addPickedFiles(noPickedLessons, [{ fileName: "one-link.md", text: lessonText }], []),
	});
	return { maker, errors, saved, user };
}

test("closing the dialog keeps the work in progress and its files, until both are saved", async () => {
	const { maker, errors, saved, user } = fillForm(pingLesson);
	const made = maker.make();
	maker.clearIfSaved();
	expect(isUnfinished(maker.state)).toBe(true);
	await made;
	await maker.save("assignment");
	user.cancelsSave = true;
	await maker.save("key");
	maker.clearIfSaved();
	expect(maker.listUnsaved()).toEqual([{ place: "Week 5", name: "the key", text: null }]);
	user.cancelsSave = false;
	await maker.save("key");
	maker.clearIfSaved();
	expect(maker.state).toMatchObject({ form: { title: "" }, phase: { kind: "editing" } });
	expect([errors, JSON.parse(saved[1] ?? "").assignment]).toEqual([[], JSON.parse(saved[0] ?? "")]);
});

test("a failure is reported, and keeps the form", async () => {
	const { maker, errors } = fillForm("not a lesson");
	await maker.make();
	expect(errors).toHaveLength(1);
	expect(maker.state).toMatchObject({ form: { title: "Week 5" }, phase: { kind: "editing" } });
});
