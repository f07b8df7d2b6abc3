/** Making an assignment against a real lab service, without rendering its dialog. */
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { AppController } from "../../../src/renderer/app/app-controller.ts";
import { addPickedFiles, noPickedLessons } from "../../../src/renderer/features/teacher/state/picked-lessons.ts";
import { untilState } from "../../support/browser/store-state.ts";
import { testLab } from "../../support/hosts/lab-window.ts";
import { pingLesson } from "../../support/teaching/assignment.ts";

vi.mock("../../../src/renderer/state/theme.ts", () => ({ savedTheme: () => "light", applyTheme() {} }));

const lab = testLab();
beforeAll(() => {
	vi.stubGlobal("document", {});
	vi.stubGlobal("window", { addEventListener() {} });
	vi.stubGlobal("history", { state: null, pushState() {}, replaceState() {} });
});
afterAll(() => lab.close());

const errorsOf = (app: AppController) => app.state.notices.filter(({ tone }) => tone === "fault");

async function fillForm(lessonText: string): Promise<AppController> {
	const app = new AppController({ client: lab.connectClient() });
	await untilState(app.store, ({ connection }) => connection === "open");
	app.openDialog({ kind: "makeAssignment" });
	app.assignmentMaker.edit({
		title: "Week 5",
		seeds: 1,
		picked: addPickedFiles(noPickedLessons, [{ fileName: "one-link.md", text: lessonText }], []),
	});
	return app;
}

test("closing the dialog keeps the work in progress, which ends in the teacher's list", async () => {
	const app = await fillForm(pingLesson);
	const { assignmentMaker: maker, teaching } = app;
	const made = maker.make();
	app.openDialog(null);
	expect(maker.store.get()).toMatchObject({ form: { title: "Week 5" }, isMaking: true });
	expect(teaching.seedTests.store.get().progress).toMatchObject({ title: "Week 5" });
	await made;
	expect(teaching.store.get().items).toMatchObject([{ title: "Week 5", isPublished: false, lacksBackup: true }]);
	expect(maker.store.get()).toMatchObject({ form: { title: "" }, isMaking: false });
	expect(errorsOf(app)).toEqual([]);
});

test("a failure is reported, and keeps the form", async () => {
	const app = await fillForm("not a lesson");
	await app.assignmentMaker.make();
	expect(errorsOf(app)).toHaveLength(1);
	expect(app.state.dialog).toEqual({ kind: "makeAssignment" });
	expect(app.assignmentMaker.store.get()).toMatchObject({ form: { title: "Week 5" }, isMaking: false });
});
