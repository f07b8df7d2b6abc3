/** Labs with a WebAssembly module in the editor and the workbench, against a real lab service. */
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { windowFrameBytesMax } from "../../../src/contract/limits.ts";
import { sha256Hex } from "../../../src/main/files/hash.ts";
import type {
	EditorController,
	EditorHost,
} from "../../../src/renderer/features/lab-editor/state/editor-controller.ts";
import { openEditor } from "../../../src/renderer/features/lab-editor/state/open-editor.ts";
import type { LabSource } from "../../../src/renderer/shell/editor-route.ts";
import { required } from "../../../src/shared/errors.ts";
import { untilState } from "../../support/browser/store-state.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../../support/hosts/lab-window.ts";
import { moduleLab, moduleVersion } from "../../support/programs/module-lab.ts";

/** It does not fit into a frame from the window, even compressed. */
const largeModule = moduleVersion(1, createHash("shake256", { outputLength: windowFrameBytesMax }).digest());
const failures: unknown[] = [];
const editors: EditorController[] = [];
let lab: TestLab;
let host: EditorHost;

function hostOf({ connectClient }: TestLab): EditorHost {
	const fail = (error: unknown): undefined => void failures.push(error);
	return { client: connectClient(), notify: () => {}, fail, attempt: (reply) => reply.catch(fail) };
}

beforeAll(() => {
	lab = testLab();
	host = hostOf(lab);
});
afterEach(async () => {
	await Promise.all(editors.splice(0).map((editor) => editor.close()));
	expect(failures.splice(0)).toEqual([]);
});
afterAll(() => lab.close());

const pathOf = (...segments: string[]): string => join(lab.folder, "labs", ...segments);
const hashOfSaved = (id: string): string => sha256Hex(readFileSync(pathOf(id, "node.wasm")));

function createLab(id: string, module: Uint8Array | null): LabSource {
	mkdirSync(pathOf(id), { recursive: true });
	writeFileSync(pathOf(id, "lab.yaml"), moduleLab());
	if (module !== null) writeFileSync(pathOf(id, "node.wasm"), module);
	return { kind: "library", lab: id };
}

async function open(source: LabSource | null, draft: string | null = null, on = host): Promise<EditorController> {
	const editor = required(await openEditor(on, { draft, source }), "the editor");
	editors.push(editor);
	return editor;
}

function savedIdOf(editor: EditorController): string {
	const { source } = editor.store.get();
	if (source?.kind !== "library") throw new Error("the lab is not in the library");
	return source.lab;
}

const retitle = (editor: EditorController, title: string): void =>
	editor.editing.document.load(editor.editing.state.text.replace("title: Echoes", `title: ${title}`));

test("the editor runs, copies and exports a lab whose module the window never receives", async () => {
	const editor = await open(createLab("large", largeModule));
	const request = required(await editor.runRequest(), "the request");
	const { run } = await host.client.call("runs.start", { ...request, startPaused: true });
	const described = await host.client.call("runs.describe", { runId: run.id });
	expect(described.plan.programs?.[0]?.wasm).toEqual({ sha256: sha256Hex(largeModule), data: "" });
	const replies = [
		request,
		await host.client.call("labs.describe", { lab: "large" }),
		await host.client.call("editor.read", { origin: { kind: "run", runId: run.id } }),
	];
	expect(JSON.stringify(replies).length).toBeLessThan(20_000);
	await host.client.call("runs.stop", { runId: run.id });

	const download = readFileSync(lab.service.files.get(required(await editor.export(), "the ticket")).path);
	expect(sha256Hex(required(unzipSync(download)["large/node.wasm"], "the module"))).toBe(sha256Hex(largeModule));
	retitle(editor, "Copy");
	await editor.save();
	await editor.save({ asCopy: true });
	const copy = savedIdOf(editor);
	expect(copy).not.toBe("large");
	expect([hashOfSaved("large"), hashOfSaved(copy)]).toEqual([sha256Hex(largeModule), sha256Hex(largeModule)]);
});

test("the draft of a run's lab keeps the module after the lab is deleted and Quorate has restarted", async () => {
	createLab("deleted", largeModule);
	const { run } = await host.client.call("runs.start", startRequest("deleted", { startPaused: true }));
	const editor = await open({ kind: "run", runId: run.id });
	retitle(editor, "Restored");
	await editor.close();
	await host.client.call("runs.stop", { runId: run.id });
	rmSync(pathOf("deleted"), { recursive: true });

	const restarted = testLab(lab.folder);
	try {
		const restored = await open(null, editor.store.get().draft, hostOf(restarted));
		await restored.save();
		expect(hashOfSaved(savedIdOf(restored))).toBe(sha256Hex(largeModule));
		await restored.close();
	} finally {
		await restarted.service.close();
	}
});

test("an interrupted session continues after its lab is deleted", async () => {
	createLab("continued", moduleVersion(1));
	const options = { session: "continued", startPaused: true };
	const { run } = await host.client.call("runs.start", startRequest("continued", options));
	await host.client.call("runs.stop", { runId: run.id });
	rmSync(pathOf("continued"), { recursive: true });
	const ended = nextPush(
		host.client,
		"run",
		(push) => push.run.session === "continued" && push.run.mode === "ended" && push.run.id !== run.id,
	);
	await host.client.call("runs.continue", { session: "continued", branch: 0, speed: "max", startPaused: false });
	await ended;
	const { branches } = await host.client.call("sessions.describe", { session: "continued" });
	expect(branches).toMatchObject([{ finished: true, checks: [{ id: "valid-replies", result: "passed" }] }]);
});

test("the workbench offers no text of a module, follows each build, and reports one that cannot run", async () => {
	const editor = await open(createLab("rebuilt", moduleVersion(1)));
	await editor.openProgram();
	const { store } = required(editor.store.get().code, "the code");
	expect(store.get().files.size).toBe(0);
	expect(store.get().labText).toContain(sha256Hex(moduleVersion(1)));

	writeFileSync(pathOf("rebuilt", "node.wasm"), "\x7fELF");
	await untilState(store, ({ moduleProblem }) => moduleProblem?.includes("native program") === true);
	writeFileSync(pathOf("rebuilt", "node.wasm"), moduleVersion(2));
	await untilState(
		store,
		({ labText, moduleProblem }) => labText.includes(sha256Hex(moduleVersion(2))) && moduleProblem === "",
	);
	expect(editor.store.get().hasUnsavedChanges).toBe(false);
});

test("a missing module gets no starter code", async () => {
	const editor = await open(createLab("unbuilt", null));
	await editor.openProgram();
	expect(editor.store.get()).toMatchObject({ code: null, hasUnsavedChanges: false });
	expect(editor.editing.state.problems[0]?.message).toBe(
		"program file not found: node.wasm; build it into the lab's folder",
	);
});

test("a run is refused if its lab names a module that the lab service does not have", async () => {
	const labText = `${moduleLab()}\n--- # program files\n{"node.wasm":"${"0".repeat(64)}:"}\n`;
	await expect(host.client.call("runs.start", startRequest("my-lab", { labText }))).rejects.toThrow("no longer loaded");
});
