/** The lesson editor's calls, against a library on disk. */

import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate/browser";
import { expect, onTestFinished, test, vi } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { lessonsFolder } from "../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { type TestLab, testLab } from "../support/hosts/lab-window.ts";
import { ScriptedDialogs } from "../support/hosts/scripted-dialogs.ts";
import { shareLab } from "../support/hosts/shared-lab.ts";

let client: LabClient;
let library: string;
let downloads: TestLab["service"]["files"];
shareLab((connected, lab) => {
	client = connected;
	downloads = lab.service.files;
	library = lab.service.library.folder;
});

const fromPing = () => client.call("lessonEditor.read", { kind: "lab", id: "ping" });

test("a copy of an exercise is saved with its lab and both starter programs", async () => {
	const { base } = await client.call(
		"lessonEditor.save",
		await client.call("lessonEditor.read", { kind: "copy", id: "exercise-register" }),
	);
	expect(readdirSync(join(library, "lessons", base.lesson)).sort()).toEqual([
		"lab.yaml",
		"lesson.md",
		"register.js",
		"register.py",
	]);
	expect((await client.call("lessonEditor.read", { kind: "library", id: base.lesson })).base).toEqual(base);
});

function writeLesson(id: string, head: string): void {
	const question = ":::choice{#sure}\nSure?\n\n- [x] Yes\n- [ ] No\n:::";
	const body = `## Start\n\nIn this lab: nothing fails.\n\n${question}\n\n::run[Start]{until=1s}\n`;
	mkdirSync(join(library, "lessons", id), { recursive: true });
	writeFileSync(
		join(library, "lessons", id, "lesson.md"),
		`---\ntitle: About ${id}\nsummary: S.\n${head}\n---\n\n${body}`,
	);
}

async function listingOf(id: string): Promise<string | undefined> {
	const { lessons, invalid } = await client.call("lessons.list", { language: "en" });
	return lessons.some((lesson) => lesson.id === id) ? "offered" : invalid.find(({ lesson }) => lesson === id)?.problem;
}

test("a lab names the lessons that need it, which are not offered until it is restored", async () => {
	cpSync(join(lessonsFolder(), "..", "labs", "ping"), join(library, "labs", "needed"), { recursive: true });
	writeLesson("needy", "lab: needed");
	writeLesson("unrelated", "lab: ping");
	const lab = { kind: "lab", id: "needed" } as const;
	expect(await client.call("editor.findUses", lab)).toEqual({ lessons: ["About needy"], courses: [] });
	const { trashed } = await client.call("editor.trash", lab);
	expect(await listingOf("needy")).toBe("It needs the lab “needed”, which is not in your library.");
	expect(await listingOf("unrelated")).toBe("offered");
	expect((await client.call("lessonEditor.read", { kind: "library", id: "needy" })).text).toContain("lab: needed");
	expect((await client.call("editor.listTrash", { kind: "lab" })).items).toMatchObject([{ trashed }]);
	await client.call("editor.restore", { kind: "lab", trashed });
	expect(await listingOf("needy")).toBe("offered");
	expect((await client.call("editor.listTrash", { kind: "lab" })).items).toEqual([]);
});

test("a lesson names the lessons and courses that need it, and is restored beside a newer one", async () => {
	writeLesson("first", "lab: ping");
	writeLesson("second", "lab: ping\nrepeats: first sure");
	const lesson = { kind: "lesson", id: "first" } as const;
	const course = "0123456789abcdef";
	await client.call("coursePlans.edit", { course, confirmed: [], edit: { kind: "rename", title: "Autumn" } });
	await client.call("coursePlans.edit", {
		course,
		confirmed: [],
		edit: { kind: "add", item: { ...lesson, title: "About first" } },
	});
	expect(await client.call("editor.findUses", lesson)).toEqual({ lessons: ["About second"], courses: ["Autumn"] });
	const { trashed } = await client.call("editor.trash", lesson);
	expect(await listingOf("first")).toBeUndefined();
	expect(await listingOf("second")).toBe("It needs the lesson “first”, which is not in your library.");
	const { items } = await client.call("editor.listTrash", { kind: "lesson" });
	expect(items).toMatchObject([{ trashed, title: "About first" }]);
	writeLesson("first", "lab: ping");
	expect(await client.call("editor.restore", { kind: "lesson", trashed })).toEqual({ id: "first-2" });
	expect(await listingOf("first-2")).toBe("offered");
	const builtIn = client.call("editor.trash", { kind: "lesson", id: "raft" });
	await expect(builtIn).rejects.toMatchObject({ code: "lab-not-found" });
});

test("a lesson about the teacher's own lab outlives that lab", async () => {
	const folder = join(library, "labs", "mine");
	cpSync(join(lessonsFolder(), "exercise-broadcast"), folder, { recursive: true });
	const { base } = await client.call(
		"lessonEditor.save",
		await client.call("lessonEditor.read", { kind: "lab", id: "mine" }),
	);
	rmSync(folder, { recursive: true });
	const { lesson } = await client.call("lessons.read", { lesson: base.lesson, language: "en" });
	expect(Object.keys(lesson.labs ?? {})).toEqual(["mine-yaml"]);
});

test("a save overwrites another writer's change only on request", async () => {
	const document = await fromPing();
	const { base } = await client.call("lessonEditor.save", document);
	expect((await client.call("lessonEditor.save", document)).base.lesson).not.toBe(base.lesson);
	const path = join(library, "lessons", base.lesson, "lesson.md");
	writeFileSync(path, "Theirs");
	await client.call("lessonEditor.save", { ...document, base });
	const mine = { ...document, text: `${document.text}Mine`, base };
	const refused = await client.call("lessonEditor.save", mine);
	expect([refused.conflicts, readFileSync(path, "utf8")]).toEqual([["lesson.md"], "Theirs"]);
	await client.call("lessonEditor.save", { ...mine, base: refused.base });
	expect(readFileSync(path, "utf8")).toBe(mine.text);
});

test("an unfinished lesson is exported as its text, or as an archive with its files", async () => {
	const document = { text: "title: ../My ring\n:::täsk", files: [], base: null };
	const alone = downloads.get((await client.call("lessonEditor.export", document)).ticket);
	expect([alone.name, readFileSync(alone.path, "utf8")]).toEqual(["lesson.md", document.text]);
	const bytes = Uint8Array.of(0, 255);
	const { ticket } = await client.call("lessonEditor.export", { ...document, files: [{ name: "ring.png", bytes }] });
	expect(unzipSync(readFileSync(downloads.get(ticket).path))).toEqual({
		"my-ring/lesson.md": new TextEncoder().encode(document.text),
		"my-ring/ring.png": bytes,
	});
});

test.each(["../a.yaml", "/a.js", "a\\b.png", "lesson.md", "con.yaml"])("the file name %s is refused", async (name) => {
	const document = { ...(await fromPing()), files: [{ name, bytes: new Uint8Array() }] };
	await expect(client.call("lessonEditor.save", document)).rejects.toMatchObject({ code: "request-invalid" });
});

test("a task without a solution is an error at its line, but has a preview", async () => {
	const document = await fromPing();
	const text = `${document.text}:::task{#a condition="crashes >= 1"}\nCrash it.\n:::\n`;
	const { problems, outline } = await client.call("lessonEditor.check", { ...document, text });
	expect(problems).toMatchObject([{ severity: "error", line: document.text.split("\n").length }]);
	expect(outline?.lesson.steps.at(-1)?.blocks.at(-1)?.kind).toBe("task");
});

test("a draft of format 1 opens with its files, and two writers both keep theirs", async () => {
	const draft = "first-format";
	cpSync(
		join(import.meta.dirname, "../fixtures/lesson-draft-1.json"),
		join(library, ".drafts", `lesson-${draft}.json`),
	);
	const { found } = await client.call("lessonEditor.readDraft", { draft });
	expect(new TextDecoder().decode(found?.document.files[0]?.bytes)).toBe("format: 1");
	const write = (text: string) =>
		client.call("lessonEditor.writeDraft", {
			draft,
			version: found?.version ?? null,
			title: text,
			document: { text, files: [], base: null },
		});
	await Promise.all([write("A"), write("B")]);
	expect((await client.call("lessonEditor.listDrafts", {})).drafts.map(({ title }) => title).sort()).toEqual([
		"A",
		"B",
	]);
	expect((await client.call("drafts.list", {})).drafts).toEqual([]);
});

test.each(["ring.png", "images/ring.png"])("a draft keeps the picture %s in the newest format", async (name) => {
	const document = { text: "", files: [{ name, bytes: Uint8Array.of(1) }], base: null };
	const { draft } = await client.call("lessonEditor.writeDraft", {
		draft: "pictures",
		version: null,
		title: "T",
		document,
	});
	expect(JSON.parse(readFileSync(join(library, ".drafts", `lesson-${draft}.json`), "utf8")).version).toBe(2);
	expect((await client.call("lessonEditor.readDraft", { draft })).found?.document.files[0]?.name).toBe(name);
});

test("the host's dialog opens a lesson with its files, unless answers are off", async () => {
	const dialogs = new ScriptedDialogs();
	const path = join(lessonsFolder(), "raft", "lesson.md");
	dialogs.paths.push(path, path);
	const lab = testLab(undefined, { desktop: dialogs });
	onTestFinished(() => lab.close());
	const desktop = lab.connectClient();
	await desktop.welcome;
	expect((await desktop.call("files.open", {})).lesson).toMatchObject({
		base: null,
		files: [{ name: "five-servers.yaml" }],
	});
	vi.stubEnv("QUORATE_ANSWERS", "off");
	onTestFinished(() => void vi.unstubAllEnvs());
	await expect(desktop.call("files.open", {})).rejects.toMatchObject({ code: "not-here" });
	await expect(fromPing()).rejects.toMatchObject({ code: "not-here" });
});
