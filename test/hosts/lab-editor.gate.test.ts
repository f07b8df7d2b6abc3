/** The lab editor's calls, with two lab services on one library. */
import { lstatSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { type LabDocument, type LabOrigin, newLabDocument } from "../../src/contract/editor-calls.ts";
import { labIds, labsFolder, readLab } from "../../src/main/catalog/lab-catalog.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";

const ping = readLab("ping").text;
let lab: TestLab;
let otherLab: TestLab;
let client: LabClient;
let otherClient: LabClient;

beforeAll(async () => {
	lab = testLab();
	otherLab = testLab(lab.folder);
	client = lab.connectClient();
	otherClient = otherLab.connectClient();
	await Promise.all([client.welcome, otherClient.welcome]);
});

afterAll(async () => {
	await otherLab.service.close();
	await lab.close();
});

const pathOf = (id: string): string => join(lab.folder, "labs", id, "lab.yaml");
const read = async (origin: LabOrigin): Promise<LabDocument> => (await client.call("editor.read", { origin })).document;
const idOf = ({ base }: LabDocument): string => (base?.place.kind === "library" ? base.place.lab : "");

async function save(document: LabDocument, newName: string | null = null): Promise<LabDocument> {
	const result = await client.call("editor.save", { document, newName });
	if (result.kind !== "saved") throw new Error("unexpected conflict");
	return result.document;
}

async function exportedBytes(document: LabDocument): Promise<Buffer> {
	const { ticket } = await client.call("editor.export", { document, name: "Mine" });
	return readFileSync(lab.service.files.get(ticket).path);
}

describe("lab files", () => {
	test("a copy of each shipped lab has the same bytes, and never its name", async () => {
		for (const id of labIds()) {
			const document = await read({ kind: "listed", lab: id });
			expect(document.base).toBeNull();
			expect(idOf(await save(document, id))).toBe(`${id}-2`);
			expect(readFileSync(pathOf(`${id}-2`)).equals(readFileSync(join(labsFolder(), id, "lab.yaml"))), id).toBe(true);
			expect((await read({ kind: "library", lab: `${id}-2` })).guide).toBe(document.guide);
			rmSync(join(pathOf(`${id}-2`), ".."), { recursive: true });
		}
	});

	const windowsText = ping.replace("title: Ping", "title: Größe").replaceAll("\n", "\r\n");
	test.each([
		["UTF-8 with a BOM", Buffer.from(`\ufeff${windowsText}`)],
		["UTF-16", Buffer.from(`\ufeff${windowsText}`, "utf16le")],
		["Windows-1252", Buffer.from(windowsText, "latin1")],
		["an invalid lab", Buffer.from("title: [\r\n\ta\n")],
	])("an upload in %s keeps its bytes through a draft, an edit, undo and export", async (name, bytes) => {
		const { lab: opened } = await client.call("ownLabs.open", { own: null, name: "theirs.yaml", bytes });
		const { draft } = await client.call("drafts.write", {
			draft: "uploaded",
			version: null,
			title: "",
			document: await read({ kind: "file", own: opened.own }),
		});
		const original = (await client.call("drafts.read", { draft })).found?.document as LabDocument;
		const edited = await save({ ...original, text: `${original.text}# ä` }, name);
		const undone = await save({ ...edited, text: original.text });
		expect(readFileSync(pathOf(idOf(undone)))).toEqual(bytes);
		expect(await exportedBytes(undone)).toEqual(bytes);
	});

	test("a change by another editor is replaced only on request", async () => {
		const mine = await save(newLabDocument(ping), "Shared");
		writeFileSync(pathOf("shared"), "# theirs\n");
		const result = await client.call("editor.save", { document: { ...mine, text: "# mine\n" }, newName: null });
		expect(result).toMatchObject({ kind: "conflict", current: { text: "# theirs\n" } });
		expect(readFileSync(pathOf("shared"), "utf8")).toBe("# theirs\n");
		await save({ ...(await read({ kind: "library", lab: "shared" })), text: "# mine\n" });
		expect(readFileSync(pathOf("shared"), "utf8")).toBe("# mine\n");
		expect(readdirSync(join(pathOf("shared"), ".."))).toEqual(["lab.yaml"]);
	});

	test("of concurrent saves of one version exactly one wins, and concurrent new labs get different ids", async () => {
		const document = await save(newLabDocument(ping), "Raced");
		const saveAll = (newName: string | null) =>
			Promise.all(
				[client, otherClient, client, otherClient].map((writer, index) =>
					writer.call("editor.save", { document: { ...document, text: `# ${index}` }, newName }),
				),
			);
		const kinds = (await saveAll(null)).map(({ kind }) => kind);
		expect(kinds.toSorted()).toEqual(["conflict", "conflict", "conflict", "saved"]);
		expect(readFileSync(pathOf("raced"), "utf8")).toBe(`# ${kinds.indexOf("saved")}`);
		await saveAll("Raced");
		expect([2, 3, 4, 5].map((suffix) => readFileSync(pathOf(`raced-${suffix}`), "utf8")).toSorted()).toEqual([
			"# 0",
			"# 1",
			"# 2",
			"# 3",
		]);
	});

	test("a deleted lab is not recreated by a save, and can be restored beside a newer one", async () => {
		const document = await save(newLabDocument(ping, "# Guide\n"), "Deleted");
		const { trashed } = await client.call("editor.trash", { kind: "lab", id: "deleted" });
		expect(await client.call("editor.save", { document, newName: null })).toEqual({ kind: "conflict", current: null });
		await client.call("sessions.emptyTrash", { sessions: ["labs"] });
		await save(newLabDocument("# newer"), "Deleted");
		expect(await client.call("editor.restore", { kind: "lab", trashed })).toEqual({ id: "deleted-2" });
		expect(await read({ kind: "listed", lab: "deleted-2" })).toMatchObject({ text: ping, guide: "# Guide\n" });
		await expect(client.call("editor.trash", { kind: "lab", id: "ping" })).rejects.toMatchObject({
			code: "lab-not-found",
		});
	});

	test.skipIf(process.platform === "win32")(
		"a file opened by path is saved in place, also from a draft in another process",
		async () => {
			const target = join(lab.folder, "target.yaml");
			const link = join(lab.folder, "link.yaml");
			writeFileSync(target, ping, { mode: 0o600 });
			symlinkSync(target, link);
			const document = await read({ kind: "file", own: (await lab.service.openLab(link)).own });
			await client.call("drafts.write", {
				draft: "in-place",
				version: null,
				title: "",
				document: { ...document, text: "# edited" },
			});
			const { found } = await otherClient.call("drafts.read", { draft: "in-place" });
			await otherClient.call("editor.save", { document: found?.document as LabDocument, newName: null });
			expect([readFileSync(target, "utf8"), lstatSync(link).isSymbolicLink(), statSync(target).mode & 0o777]).toEqual([
				"# edited",
				true,
				0o600,
			]);
		},
	);

	test("a library that cannot hold labs refuses a save with advice", async () => {
		const blocked = testLab();
		writeFileSync(join(blocked.folder, "labs"), "");
		const saving = blocked.connectClient().call("editor.save", { document: newLabDocument(ping), newName: "a" });
		await expect(saving).rejects.toMatchObject({
			code: "not-here",
			advice: expect.stringContaining("download the lab"),
		});
		await blocked.close();
	});
});

describe("drafts", () => {
	const write = (writer: LabClient, draft: string, version: string | null, text: string) =>
		writer.call("drafts.write", { draft, version, title: text, document: newLabDocument(text) });
	const textOf = async (draft: string) => (await client.call("drafts.read", { draft })).found?.document.text;

	test("two windows that continue one draft both keep their work", async () => {
		const start = await write(client, "two-windows", null, "start");
		const [first, second] = await Promise.all([
			write(client, start.draft, start.version, "first"),
			write(otherClient, start.draft, start.version, "second"),
		]);
		expect([await textOf(first.draft), await textOf(second.draft)]).toEqual(["first", "second"]);
		await client.call("drafts.discard", start);
		expect(await textOf(start.draft)).toMatch(/first|second/);
		expect((await write(client, first.draft, first.version, "third")).draft).toBe(first.draft);
		await client.call("drafts.discard", second);
		expect(await textOf(second.draft)).toBeUndefined();
	});

	test("a damaged or newer draft hides no other, and is never overwritten", async () => {
		mkdirSync(join(lab.folder, ".drafts"), { recursive: true });
		const path = join(lab.folder, ".drafts", "draft-from-later.json");
		writeFileSync(path, '{"format":"quorate-draft","version":2}');
		writeFileSync(join(lab.folder, ".drafts", "draft-truncated.json"), '{"format"');
		const written = await write(client, "from-later", null, "mine");
		expect(readFileSync(path, "utf8")).toContain('"version":2');
		expect((await client.call("drafts.list", {})).drafts).toContainEqual(
			expect.objectContaining({ ...written, title: "mine" }),
		);
		await expect(textOf("from-later")).rejects.toThrow("has draft format 2");
	});
});

describe("checks and runs", () => {
	test("the catalogue has each service's settings and invariants", async () => {
		const { services } = await client.call("editor.services", {});
		expect(services.find(({ name }) => name === "ping")?.settings).toContainEqual(
			expect.objectContaining({ key: "period" }),
		);
		expect(services.flatMap(({ invariants }) => invariants).length).toBeGreaterThan(10);
	});

	test("a check locates errors and warnings, and refuses text beyond the limits", async () => {
		const check = async (text: string) => (await client.call("editor.check", { text })).problems;
		expect(await check(ping)).toEqual([]);
		const invalid = ping.replace(/timeout: "[^"]*"/, "timeout: soon");
		const line = invalid.split("\n").findIndex((text) => text.includes("soon")) + 1;
		expect(await check(invalid)).toMatchObject([{ severity: "error", line, from: invalid.indexOf("soon") }]);
		expect(await check(`${ping}story:\n  - 11s crash server-1\n`)).toMatchObject([{ severity: "warning" }]);
		expect(await check("[".repeat(100_000))).toMatchObject([{ message: expect.stringContaining("nested deeper") }]);
	});

	test("commands given by hand become scenario lines, without refused commands and hidden faults", async () => {
		const labText = `${ping}story:\n  - 100ms to 200ms pause one of server-*\n`;
		const { id: runId } = (
			await client.call(
				"runs.start",
				startRequest("mine", { labText, guide: "# Mine\n", startPaused: true, untilUs: 3_000_000 }),
			)
		).run;
		await client.call("runs.command", { runId, line: "resume client-1", atUs: 900_000 });
		await client.call("runs.command", { runId, line: "cut client-1 server-1", atUs: 1_234_567 });
		const ended = nextPush(client, "run", (push) => push.run.id === runId && push.run.mode === "ended");
		await client.call("runs.toEnd", { runId });
		await ended;
		expect((await client.call("editor.scenario", { runId })).lines).toEqual(["1.234567s cut client-1 server-1"]);
		expect(await read({ kind: "run", runId })).toEqual(newLabDocument(labText, "# Mine\n"));
	});

	test("commands added at the start, as by a search, become scenario lines, except hidden faults", async () => {
		const labText = `${ping}story:\n  - 1s pause server-1\n`;
		const story = ["2s cut client-1 server-1", "100ms to 200ms crash one of server-*"];
		const { id: runId } = (await client.call("runs.start", startRequest("mine", { labText, story, startPaused: true })))
			.run;
		expect((await client.call("editor.scenario", { runId })).lines).toEqual(["2s cut client-1 server-1"]);
	});

	test("the lab of a lesson's run cannot be opened", async () => {
		const { id: runId } = (await client.call("runs.start", startRequest("ping", { scratch: true, startPaused: true })))
			.run;
		await expect(read({ kind: "run", runId })).rejects.toMatchObject({ code: "usage" });
	});
});
