/**
 * The lab editor's programs against a real lab service: saving, drafts, other editors, sessions and the command line.
 */

import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import type { CallRequest } from "../../../src/contract/calls.ts";
import { starterSource } from "../../../src/lab-editor/palette/program-template.ts";
import { newLabCommand } from "../../../src/main/cli/library/lab-command.ts";
import type { Terminal } from "../../../src/main/cli/terminal.ts";
import type {
	EditorController,
	EditorHost,
} from "../../../src/renderer/features/lab-editor/state/editor-controller.ts";
import { Editors, type EditorsHost } from "../../../src/renderer/features/lab-editor/state/editors.ts";
import type { LabCodeSource } from "../../../src/renderer/features/lab-editor/state/lab-code-source.ts";
import { openEditor } from "../../../src/renderer/features/lab-editor/state/open-editor.ts";
import type { EditorRoute, LabSource } from "../../../src/renderer/shell/editor-route.ts";
import { detachFiles } from "../../../src/shared/program/attached-files.ts";
import { untilState } from "../../support/browser/store-state.ts";
import { nextPush, type TestLab, testLab } from "../../support/hosts/lab-window.ts";

let lab: TestLab;
let host: EditorHost;
const failures: unknown[] = [];
const editors: EditorController[] = [];

beforeAll(() => {
	lab = testLab();
	const fail = (error: unknown): undefined => void failures.push(error);
	host = { client: lab.connectClient(), notify: () => {}, fail, attempt: (reply) => reply.catch(fail) };
});
afterEach(async () => {
	await Promise.all(editors.splice(0).map((editor) => editor.close()));
	expect(failures.splice(0)).toEqual([]);
});
afterAll(() => lab.close());

const pathOf = (...segments: string[]): string => join(lab.folder, "labs", ...segments);
const read = (...segments: string[]): string => readFileSync(pathOf(...segments), "utf8");

function createLab(id: string, flags: Parameters<typeof newLabCommand>[1] = { template: "program" }): LabSource {
	newLabCommand(pathOf(id), flags, { line: () => {} } as unknown as Terminal);
	return { kind: "library", lab: id };
}

async function open(
	source: LabSource | null,
	draft: string | null = null,
): Promise<{ readonly editor: EditorController; readonly code: LabCodeSource }> {
	const editor = (await openEditor(host, { draft, source })) as EditorController;
	editors.push(editor);
	await editor.openProgram();
	return { editor, code: editor.store.get().code as LabCodeSource };
}

const textOf = (code: LabCodeSource, path = "program.js"): string | undefined => code.store.get().files.get(path);

test("a reload in the workbench opens the workbench again", async () => {
	const openWindow = async (route: Parameters<Editors["restore"]>[0]): Promise<Editors> => {
		const window = new Editors({
			...host,
			state: { labs: [], runs: [] },
			goHome: () => {},
		} as Partial<EditorsHost> as EditorsHost);
		await window.restore(route);
		editors.push(window.current as EditorController);
		return window;
	};
	const first = await openWindow({ draft: null, source: createLab("reloaded") });
	expect(first.current?.store.get().code).toBeNull();
	await first.current?.openProgram();
	const second = await openWindow(first.store.get().route as EditorRoute);
	expect(textOf(second.current?.store.get().code as LabCodeSource)).toContain("export default");
	second.current?.closeProgram();
	expect(second.store.get().route?.showsProgram).toBeUndefined();
});

test("`lab new` writes the programs and the editor's types, and replaces no file", () => {
	createLab("new");
	createLab("copy", { from: pathOf("new") });
	expect(readdirSync(pathOf("copy")).sort()).toEqual([
		"jsconfig.json",
		"judge.js",
		"lab.yaml",
		"program.js",
		"quorate.d.ts",
	]);
	expect(read("copy", "lab.yaml")).not.toContain("program files");
	mkdirSync(pathOf("taken"));
	writeFileSync(pathOf("taken", "judge.js"), "mine");
	expect(() => createLab("taken")).toThrow("judge.js already exists");
	expect(readdirSync(pathOf("taken"))).toEqual(["judge.js"]);
});

test("the palette's program gets a starter file, which goes with Undo and is saved with the lab", async () => {
	const { editor } = await open({ kind: "template", template: "empty" });
	editor.editing.add({ kind: "addPart", part: "program" });
	expect(detachFiles((await editor.runRequest())?.labText ?? "").files).toEqual(
		new Map([["program.js", starterSource]]),
	);
	editor.editing.document.undo();
	await editor.runRequest();
	expect(editor.store.get()).toMatchObject({ hasPrograms: false, hasUnsavedChanges: false });
	editor.editing.document.redo();
	await editor.save();
	expect([read("my-lab", "program.js"), editor.store.get().hasUnsavedChanges]).toEqual([starterSource, false]);
});

test("“Edit the program” creates the file that the lab lacks", async () => {
	const source = createLab("lacking");
	writeFileSync(pathOf("lacking", "lab.yaml"), read("lacking", "lab.yaml").replace("./program.js", "./src/lock.ts"));
	const { editor, code } = await open(source);
	await code.save(code.store.get().files);
	expect(editor.editing.state.problems).toEqual([]);
	expect(read("lacking", "src", "lock.ts")).toContain("function (node: Node)");
});

test("typed code survives in the draft, and a save keeps the file's encoding and line ends", async () => {
	const source = createLab("typed");
	writeFileSync(pathOf("typed", "program.js"), Buffer.from("\ufeff// a\r\n", "utf16le"));
	const first = await open(source);
	const { labText } = first.code.store.get();
	first.code.change("program.js", "// a\n// b\n");
	expect(first.code.store.get()).toMatchObject({ labText, saveState: "saving" });
	await first.editor.close();
	expect(first.code.store.get().saveState).toBe("draft");

	const { editor, code } = await open(null, first.editor.store.get().draft);
	expect(textOf(code)).toBe("// a\n// b\n");
	await code.save(code.store.get().files);
	expect(readFileSync(pathOf("typed", "program.js"), "utf16le")).toBe("\ufeff// a\r\n// b\r\n");
	expect(editor.store.get().hasUnsavedChanges).toBe(false);
	expect(await code.editElsewhere("program.js")).toBe(pathOf("typed", "program.js"));
});

test("a file that both editors have changed is not overwritten until the user decides", async () => {
	const { editor, code } = await open(createLab("both"));
	const conflict = async (theirs: string): Promise<void> => {
		code.change("program.js", "// mine");
		writeFileSync(pathOf("both", "program.js"), theirs);
		await code.save(code.store.get().files);
		expect(code.store.get().saveState).toBe("failed");
		expect([read("both", "program.js"), textOf(code), editor.store.get().changedPrograms]).toEqual([
			theirs,
			"// mine",
			["program.js"],
		]);
	};
	await conflict("// theirs");
	editor.loadTheirs();
	expect([textOf(code), editor.store.get().changedPrograms]).toEqual(["// theirs", []]);
	await conflict("// theirs again");
	await editor.keepMine();
	expect([read("both", "program.js"), editor.store.get().changedPrograms]).toEqual(["// mine", []]);
});

test("another editor's change of an imported file arrives, inside the library and outside", async () => {
	const source = createLab("watched");
	mkdirSync(pathOf("watched", "lib"));
	writeFileSync(pathOf("watched", "program.js"), 'require("./lib/a.js");');
	writeFileSync(pathOf("watched", "lib", "a.js"), "// first");
	await lab.service.openLab(pathOf("watched", "lab.yaml"));
	const { code } = await open(source);
	const pushed = nextPush(host.client, "ownLab", () => true);
	writeFileSync(pathOf("watched", "lib", "a.js"), "\n(");
	expect((await pushed).lab.problem).toMatch(/^lib\/a\.js:2:2: syntax error/);
	await untilState(code.store, ({ files }) => files.get("lib/a.js") === "\n(");
});

test("a Python file is edited and saved in the encoding that it declares, or not at all", async () => {
	const source = createLab("latin");
	const head = "# coding: latin2\n";
	writeFileSync(pathOf("latin", "lab.yaml"), read("latin", "lab.yaml").replace("program.js", "program.py"));
	writeFileSync(pathOf("latin", "program.py"), Buffer.from(`${head}a = "\xa3"\n`, "latin1"));
	const { code, editor } = await open(source);
	await untilState(code.store, ({ files }) => files.get("program.py") === `${head}a = "Ł"\n`);
	const bytes = (): string => readFileSync(pathOf("latin", "program.py"), "latin1");
	code.change("program.py", `${head}a = "Łź"\n`);
	await editor.save();
	expect(bytes()).toBe(`${head}a = "\xa3\xbc"\n`);
	await code.save(new Map([["program.py", `${head}a = "Ж"\n`]]));
	expect(String(failures.splice(0))).toContain("latin2, in which Quorate cannot write “Ж”");
	expect(bytes()).toBe(`${head}a = "\xa3\xbc"\n`);
});

test("a session keeps the code that ran, and its lab is saved with that code", async () => {
	const first = await open(createLab("ran"));
	first.code.change("program.js", "export default () => {};");
	const request = (await first.editor.runRequest()) as CallRequest<"runs.start">;
	const { run } = await host.client.call("runs.start", { ...request, startPaused: true });
	const { editor } = await open({ kind: "run", runId: run.id });
	expect(editor.editing.state.text).toBe(read("ran", "lab.yaml"));
	await editor.save();
	expect([read("ran-2", "program.js"), read("ran", "program.js")]).toEqual(["export default () => {};", starterSource]);
});

test.skipIf(process.platform === "win32")("a save does not follow a link out of the lab's folder", async () => {
	createLab("linked");
	mkdirSync(join(lab.folder, "outside"));
	symlinkSync(join(lab.folder, "outside"), pathOf("linked", "lib"));
	const { document } = await host.client.call("editor.read", { origin: { kind: "library", lab: "linked" } });
	const files = [{ path: "lib/a.js", text: "", version: null }];
	await expect(host.client.call("editor.save", { document: { ...document, files }, newName: null })).rejects.toThrow(
		"a link leaves the lab's folder",
	);
	expect(existsSync(join(lab.folder, "outside", "a.js"))).toBe(false);
});

test("a lab with programs is exported as an archive of its folder", async () => {
	const { editor } = await open(createLab("exported"));
	const archive = unzipSync(readFileSync(lab.service.files.get((await editor.export()) as string).path));
	expect(Object.keys(archive)).toEqual(["lab.yaml", "program.js", "judge.js"].map((name) => `exported/${name}`));
	expect(Buffer.from(archive["exported/program.js"] ?? []).toString()).toBe(starterSource);
});

test("an uploaded lab file says where its programs belong", async () => {
	createLab("uploaded");
	const { lab: opened } = await host.client.call("ownLabs.open", {
		own: null,
		name: "lab.yaml",
		bytes: new TextEncoder().encode(read("uploaded", "lab.yaml")),
	});
	expect(opened.problem).toContain("program files, which did not come with it");
});
