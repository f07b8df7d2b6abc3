/** Gives every kind of file to every place below the browser that opens one. */
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { validateFileArgs } from "../../src/main/lab-service/library/session-files.ts";
import { describeOtherFile } from "../../src/main/teaching/marking/other-files.ts";
import { readFileText } from "../../src/renderer/state/file-text.ts";
import { uploadFile, uploadParts } from "../../src/renderer/state/upload.ts";
import { type FileKind, fileKinds } from "../../src/shared/text/file-kind.ts";
import { enterFolder, runCli } from "../support/hosts/command-line.ts";
import { readFixture, writeSamples } from "../support/hosts/file-kinds.ts";
import { testLab } from "../support/hosts/lab-window.ts";
import { TempFolder } from "../support/temp-folder.ts";

const folder = new TempFolder();
const paths = writeSamples(folder.path);
const lab = testLab();
const client = lab.connectClient();
const fileAt = (path: string): File => new File([readFileSync(path)], basename(path));
const othersThan = (accepted: readonly FileKind[]) => [...paths].filter(([kind]) => !accepted.includes(kind));
beforeAll(() => enterFolder(folder.path));
afterAll(async () => {
	await lab.close();
	folder.remove();
});

test.each<[string, ...FileKind[]]>([
	["run FILE", "lab"],
	["sweep FILE --seeds 1", "lab"],
	["search FILE", "lab"],
	["lab check FILE", "lab"],
	["lab new copy --from FILE", "lab"],
	["run --fork FILE --from 1s", "session"],
	["run --again FILE", "session"],
	["info FILE", "session"],
	["replay FILE", "session"],
	["verify FILE", "session"],
	["why FILE", "session"],
	["export FILE --format csv", "session"],
	["lessons FILE", "lesson"],
	["exercise FILE", "lesson"],
	["test FILE --workload echo", "lab", "lesson"],
	["course FILE", "course"],
	["assignment new FILE", "lesson"],
	["assignment work FILE --name Ada", "assignment"],
	["assignment work ASSIGNMENT --name Ada --answers FILE"],
	["assignment correct FILE", "key"],
	["mark . --out marks.csv --key FILE", "key"],
	["mark . --out marks.csv --key KEY --roster FILE", "table", "page"],
	["mark . --out marks.csv --key KEY --for moodle --fill FILE", "table"],
])("quorate %s names a file of another kind, and where it opens", async (line, ...accepted) => {
	for (const [kind, path] of othersThan(accepted)) {
		const names: Record<string, string | undefined> = {
			FILE: basename(path),
			KEY: paths.get("key"),
			ASSIGNMENT: paths.get("assignment"),
		};
		const { code, out, err } = await runCli(line.split(" ").map((word) => names[word] ?? word));
		const { noun, advice } = fileKinds[kind];
		expect.soft(out + err).toContain(`is ${noun}, not`);
		expect.soft(out + err).toContain(advice);
		expect.soft(code).toBe(2);
	}
});

type UploadCall = "progress.storeAssignment" | "coursePlans.offerAssignment" | "coursePlans.reopen";
const uploadTo = (call: UploadCall) => (path: string) =>
	uploadParts(client, fileAt(path), (upload) => client.call(call, { upload }));
const importProgress = (file: File) =>
	uploadParts(client, file, (upload) => client.call("progress.import", { upload, current: null }));
const installCourse = (path: string) =>
	uploadParts(client, fileAt(path), (upload) => client.call("courses.install", { upload, isConfirmed: false }));
const openable: readonly FileKind[] = [
	"session",
	"archive",
	"progress",
	"assignment",
	"key",
	"course",
	"lab",
	"lesson",
];

test.each<[string, (path: string) => Promise<unknown>, ...FileKind[]]>([
	["the upload of a session", (path) => uploadFile(client, fileAt(path)), "session"],
	["the import of progress", (path) => importProgress(fileAt(path)), "archive", "progress", "session"],
	["the library of assignments", uploadTo("progress.storeAssignment"), "assignment"],
	["adding an assignment to a course", uploadTo("coursePlans.offerAssignment"), "assignment"],
	["reopening a course", uploadTo("coursePlans.reopen"), "course"],
	["installing a course", installCourse, "course"],
	["the key's picker", (path) => readFileText(fileAt(path), 1e7, "key"), "key"],
	["the gradebook's picker", (path) => readFileText(fileAt(path), 1e7, "list"), "table"],
	["the pickers of lessons", (path) => readFileText(fileAt(path), 1e7, "lessonPart"), "lesson", "lab"],
	["the host's dialog and file association", (path) => lab.service.openFile(path), ...openable],
	["quorate serve", async (path) => validateFileArgs([path], "/"), ...openable],
])("%s accepts its own kinds, and says where the others open", async (_, open, ...accepted) => {
	for (const [kind, path] of paths) {
		if (accepted.includes(kind)) await open(path);
		else {
			const { noun, advice } = fileKinds[kind];
			await expect(open(path)).rejects.toMatchObject({ message: expect.stringContaining(`is ${noun}`), advice });
		}
	}
});

test("the host hands each kind to the part of the window that shows it", async () => {
	const fields: string[] = [];
	for (const kind of openable) fields.push(...Object.keys(await lab.service.openFile(paths.get(kind) ?? "")));
	expect(fields).toEqual(["session", "archive", "text", "text", "text", "text", "lab", "lesson"]);
});

test("marking names each kind of file that is not a hand-in", () => {
	for (const [kind, path] of othersThan(["session", "archive", "progress", "progressDatabase"]))
		expect(describeOtherFile({ path, name: "upload", head: readFileSync(path) }, "")).toMatchObject({
			reason: expect.stringContaining(`This is ${fileKinds[kind].noun}, not a hand-in`),
		});
});

test("marking finds the student who has sent their archive", () => {
	const path = paths.get("archive") ?? "";
	expect(describeOtherFile({ path, name: "upload", head: readFileSync(path) }, "")).toMatchObject({
		otherWork: { form: "progress", authors: expect.arrayContaining([{ name: "Student A", number: "" }]) },
	});
});

test("a session without answers is neither shown nor restored as a hand-in", async () => {
	const file = new File([new Uint8Array(readFixture("sessions/78f5550/ping.quorate"))], "ping.quorate");
	await expect(importProgress(file)).rejects.toThrow("ping.quorate is a session, not a hand-in or a progress file");
	expect(await client.call("progress.readHandIn", { session: await uploadFile(client, file) })).toEqual({
		handIn: null,
	});
});
