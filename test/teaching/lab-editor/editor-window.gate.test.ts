/** The editor's controllers against a real lab service: drafts, saving, conflicts and the shared undo stack. */

import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { fieldGroups } from "../../../src/lab-editor/forms/fields.ts";
import type { Field, Outline } from "../../../src/lab-editor/model.ts";
import { selectedEntry } from "../../../src/renderer/features/lab-editor/state/editing-state.ts";
import type {
	EditorController,
	EditorHost,
} from "../../../src/renderer/features/lab-editor/state/editor-controller.ts";
import { Editors, type EditorsHost } from "../../../src/renderer/features/lab-editor/state/editors.ts";
import { openEditor } from "../../../src/renderer/features/lab-editor/state/open-editor.ts";
import type { LabSource } from "../../../src/renderer/shell/editor-route.ts";
import { untilState } from "../../support/browser/store-state.ts";
import { startRequest, type TestLab, testLab } from "../../support/hosts/lab-window.ts";

let lab: TestLab;
let host: EditorHost;
let failures: unknown[];
let editors: EditorController[];

beforeEach(() => {
	lab = testLab();
	failures = [];
	editors = [];
	const fail = (error: unknown): undefined => void failures.push(error);
	host = { client: lab.connectClient(), notify: () => {}, fail, attempt: (reply) => reply.catch(fail) };
});
afterEach(async () => {
	await Promise.all(editors.map((editor) => editor.close()));
	await lab.close();
	expect(failures).toEqual([]);
});

async function open(source: LabSource | null, draft: string | null = null): Promise<EditorController> {
	const editor = (await openEditor(host, { draft, source })) as EditorController;
	editors.push(editor);
	return editor;
}

const openTemplate = (): Promise<EditorController> => open({ kind: "template", template: "web-service" });
const labFile = (id = "web-service"): string => join(lab.folder, "labs", id, "lab.yaml");
const listDrafts = async (): Promise<readonly string[]> =>
	(await host.client.call("drafts.list", {})).drafts.map(({ title }) => title);
const retitle = ({ editing }: EditorController, value: string): boolean =>
	editing.apply({ kind: "set", path: ["title"], value });

function fieldOf({ editing }: EditorController, node: string, key: string): Field {
	const outline = editing.state.outline as Outline;
	const entry = outline.entries.find(({ label }) => label === node);
	return fieldGroups(outline, entry, editing.catalogue)
		.flatMap(({ fields }) => fields)
		.find((field) => field.key === key) as Field;
}

test("edits from the plan, a form and the text are undone in order, and redone", async () => {
	const editor = await openTemplate();
	const { editing } = editor;
	const texts = [editing.state.text];
	editing.add({ kind: "addPart", part: "monitor" });
	texts.push(editing.state.text);
	editing.setField(fieldOf(editor, "balancer", "retries"), "5");
	texts.push(editing.state.text);
	editing.document.update({ changes: { from: 0, insert: "# note\n" }, userEvent: "input.type" });
	const last = editing.state.text;
	for (const text of texts.toReversed()) {
		editing.document.undo();
		expect(editing.state.text).toBe(text);
	}
	expect(editor.store.get().hasUnsavedChanges).toBe(false);
	for (const _ of texts) editing.document.redo();
	expect(editing.state.text).toBe(last);
});

test("an invalid value is written into the text, blocks the run, and selects its node", async () => {
	const editor = await openTemplate();
	const field = fieldOf(editor, "balancer", "healthPeriod");
	editor.editing.setField(field, "soon");
	expect(await editor.runRequest()).toBeUndefined();
	const { state } = editor.editing;
	expect(state.text).toContain("healthPeriod: soon");
	expect(state.problems[0]?.path).toEqual(field.path);
	expect(selectedEntry(state)?.label).toBe("balancer");
});

test("unfinished input leaves no quotes in the text", async () => {
	const editor = await openTemplate();
	const { text } = editor.editing.state;
	for (const input of ["3", "30", "30m", "30ms"])
		editor.editing.setField(fieldOf(editor, "balancer", "healthPeriod"), input);
	expect(editor.editing.state.text).toBe(text.replace("healthPeriod: 200ms", "healthPeriod: 30ms"));
});

test("refused input is kept for its field, and unreadable text keeps the last outline", async () => {
	const editor = await openTemplate();
	const { editing } = editor;
	const { outline } = editing.state;
	expect(editing.setField(fieldOf(editor, "crowd", "name"), "balancer")).toBe(false);
	expect(editing.refusedInput(fieldOf(editor, "crowd", "name"))?.input).toBe("balancer");
	editing.document.update({ changes: { from: 0, insert: "a: [\n" } });
	expect(editing.state.isReadable).toBe(false);
	expect(editing.state.outline).toBe(outline);
});

test("a draft exists only while there are unsaved changes, and reopens with them", async () => {
	const first = await openTemplate();
	retitle(first, "Mine");
	await first.close();
	expect(await listDrafts()).toEqual(["Mine"]);
	const second = await open(null, first.store.get().draft);
	expect(second.editing.state.text).toBe(first.editing.state.text);
	await second.save();
	await second.close();
	expect(await listDrafts()).toEqual([]);
	expect(readFileSync(labFile("mine"), "utf8")).toContain("title: Mine\n");
});

test("saving keeps CRLF line ends, and an undone edit leaves the bytes unchanged", async () => {
	await (await openTemplate()).save();
	const original = readFileSync(labFile(), "utf8").replaceAll("\n", "\r\n");
	writeFileSync(labFile(), original);
	const editor = await open({ kind: "library", lab: "web-service" });
	editor.editing.add({ kind: "addPart", part: "server" });
	await editor.save();
	expect(readFileSync(labFile(), "utf8")).toMatch(/^([^\r\n]*\r\n)+$/);
	editor.editing.document.undo();
	await editor.save();
	expect(readFileSync(labFile(), "utf8")).toBe(original);
});

async function openInConflict(): Promise<{ readonly editor: EditorController; readonly theirs: string }> {
	const editor = await openTemplate();
	await editor.save();
	const theirs = `# theirs\n${readFileSync(labFile(), "utf8")}`;
	retitle(editor, "Mine");
	writeFileSync(labFile(), theirs);
	await editor.save();
	expect(editor.store.get().conflict?.current?.text).toBe(theirs);
	expect(readFileSync(labFile(), "utf8")).toBe(theirs);
	return { editor, theirs };
}

test("after a conflict, their version can be loaded, and undo brings mine back", async () => {
	const { editor, theirs } = await openInConflict();
	editor.loadTheirs();
	expect(editor.editing.state.text).toBe(theirs);
	expect(editor.store.get()).toMatchObject({ conflict: null, hasUnsavedChanges: false });
	editor.editing.document.undo();
	expect(editor.editing.state.text).toContain("title: Mine");
});

test("after a conflict, a copy keeps both versions", async () => {
	const { editor, theirs } = await openInConflict();
	await editor.save({ asCopy: true });
	expect(readFileSync(labFile(), "utf8")).toBe(theirs);
	expect(readFileSync(labFile("mine"), "utf8")).toContain("title: Mine");
});

test("after a conflict, my version replaces only the version that was shown", async () => {
	const { editor, theirs } = await openInConflict();
	writeFileSync(labFile(), `# again\n${theirs}`);
	await editor.keepMine();
	expect(readFileSync(labFile(), "utf8")).toMatch(/^# again/);
	await editor.keepMine();
	expect(readFileSync(labFile(), "utf8")).toBe(editor.editing.state.text);
});

test("a lab's id is its name in the library, and labs with one title do not replace each other", async () => {
	const idsOf = (...names: readonly string[]): readonly unknown[] =>
		names.map((name) => /^id: (.*)$/m.exec(readFileSync(labFile(name), "utf8"))?.[1]);
	const [first, second, third] = [await openTemplate(), await openTemplate(), await openTemplate()];
	for (const editor of [first, second, third]) retitle(editor, "Week 3");
	third.editing.apply({ kind: "set", path: ["id"], value: "my-lab" });
	await Promise.all([first.save(), third.save()]);
	await second.save();
	await first.save({ asCopy: true });
	const names = ["week-3", "week-3-2", "week-3-3", "my-lab"];
	expect(idsOf(...names)).toEqual(names);
	expect(second.store.get().hasUnsavedChanges).toBe(false);
	second.editing.document.undo();
	expect(second.editing.state.text).toContain("id: week-3-2\ntitle: Web service");
});

test("no tool stays armed after a run", async () => {
	const editor = await openTemplate();
	editor.editing.setTool("connect");
	await editor.runRequest();
	expect(editor.editing.state.tool).toBe("select");
	editor.editing.setPicker({ hint: "", accepts: ["node"], onPick: () => {}, onCancel: () => {} });
	await editor.runRequest();
	expect(editor.editing.state.picker).toBeNull();
});

test("a restored draft reports that its file was deleted, and can save it again", async () => {
	const first = await openTemplate();
	await first.save();
	first.editing.add({ kind: "addPart", part: "server" });
	await first.close();
	rmSync(join(labFile(), ".."), { recursive: true });
	const second = await open(null, first.store.get().draft);
	expect((await untilState(second.store, ({ conflict }) => conflict !== null)).conflict).toEqual({ current: null });
	await second.keepMine();
	expect(readFileSync(labFile(), "utf8")).toBe(first.editing.state.text);
});

test("the commands from a run of a shipped lab become the scenario of a copy", async () => {
	const { run } = await host.client.call("runs.start", startRequest("front-door", { startPaused: true }));
	await host.client.call("runs.command", { runId: run.id, line: "cut balancer web-1", atUs: null });
	const pages: unknown[] = [];
	const window = new Editors({
		...host,
		state: { labs: [], runs: [] },
		goHome: (page) => void pages.push(page),
	} as Partial<EditorsHost> as EditorsHost);
	await window.keepScenario(run);
	const editor = window.current as EditorController;
	editors.push(editor);
	expect(pages).toEqual(["editor"]);
	expect(editor.editing.state.text).toMatch(/- 0\w+ cut balancer web-1\n +- 6s crash web-3\n/);
	expect(editor.store.get()).toMatchObject({ hasFile: false, hasUnsavedChanges: true });
});
