// Also runs under Wine.
/** What the window can still offer when its connection to a real lab service ends. */

import { afterAll, beforeEach, expect, test } from "vitest";
import type { EditorController } from "../../../src/renderer/features/lab-editor/state/editor-controller.ts";
import { openEditor } from "../../../src/renderer/features/lab-editor/state/open-editor.ts";
import type { LabSource } from "../../../src/renderer/shell/editor-route.ts";
import { listUnsavedWrites, unsavedWriters } from "../../../src/renderer/state/unsaved-work.ts";
import { type ProgramBlock, programBlocksOf } from "../../../src/teaching/lesson/exercise.ts";
import type { BlockProgress } from "../../../src/teaching/lesson/progress/progress.ts";
import { untilState } from "../../support/browser/store-state.ts";
import { testLab } from "../../support/hosts/lab-window.ts";
import { exerciseFiles, writeExercise } from "../../support/teaching/exercise.ts";
import { readLessonFile } from "../../support/teaching/read-lesson-file.ts";
import { LessonTab } from "../../teaching/lessons/lesson-tab.ts";

const lab = testLab();
beforeEach(() => unsavedWriters.clear());
afterAll(() => lab.close());

test("a lesson lists the latest code and answer that were not stored, also after it is closed", async () => {
	const question = ":::write{#why}\nWhy?\n\n> Because.\n:::\n\n:::program";
	const { lesson } = readLessonFile(
		writeExercise(lab.folder, { "lesson.md": exerciseFiles["lesson.md"].replace(":::program", question) }),
	);
	const tab = new LessonTab(lab);
	await tab.practise(lesson, 1);
	const source = tab.lesson.codeSourceOf(programBlocksOf(lesson.steps)[0] as ProgramBlock);
	const answer = (text: string): Promise<void> => tab.lesson.edit(tab.openBlock as BlockProgress, { text });
	source.change("counter.js", "stored");
	await answer("stored");
	expect(listUnsavedWrites()).toEqual([]);

	tab.host.client.close();
	source.change("counter.js", "first");
	await answer("It is");
	source.change("counter.js", "second");
	await answer("It is slow.");
	const place = "Rising numbers";
	const texts = [
		{ place, name: "counter.js", fileName: "counter.js", text: "second" },
		{ place, name: "your answer in “Write the server”", text: "It is slow." },
	];
	expect(listUnsavedWrites()).toEqual(texts);
	await tab.lesson.skip();
	tab.close();
	expect(listUnsavedWrites()).toEqual([...texts, { place, name: "your last selections or steps", text: null }]);
});

async function edit(source: LabSource | null, draft: string | null = null) {
	const { host } = new LessonTab(lab);
	const editor = (await openEditor(host, { draft, source })) as EditorController;
	await editor.openProgram();
	const { code } = editor.store.get();
	const whenStored = () => untilState(code!.store, ({ saveState }) => saveState === "draft");
	return { client: host.client, editor, code, whenStored };
}

test("the lab editor lists only the files that its draft lacks, and the draft has the others", async () => {
	const first = await edit({ kind: "template", template: "program" });
	const labText = `${first.editor.editing.state.text}# stored\n`;
	first.editor.editing.document.type(labText);
	first.code?.change("program.js", "// stored");
	await first.whenStored();
	expect(listUnsavedWrites()).toEqual([]);
	first.client.close();
	first.code?.change("program.js", "// too late");
	await first.editor.close();
	expect(listUnsavedWrites()).toMatchObject([{ name: "program.js", text: "// too late" }]);

	unsavedWriters.clear();
	const restored = await edit(null, first.editor.store.get().draft);
	expect([restored.editor.editing.state.text, restored.code?.store.get().files.get("program.js")]).toEqual([
		labText,
		"// stored",
	]);
	restored.client.close();
	restored.editor.editing.document.type(`${labText}# too late\n`);
	expect(listUnsavedWrites()).toMatchObject([{ name: "lab.yaml", text: `${labText}# too late\n` }]);
	await restored.editor.close();
});

test("the first edit of a saved lab is listed without its unchanged files", async () => {
	const { client, editor, code } = await edit({ kind: "template", template: "program" });
	await editor.save();
	client.close();
	code?.change("program.js", "// too late");
	expect(listUnsavedWrites().map(({ name }) => name)).toEqual(["program.js"]);
	await editor.close();
});
