/** A session file has one working copy, and changes only when it is saved. */

import {
	chmodSync,
	cpSync,
	existsSync,
	lstatSync,
	readdirSync,
	readFileSync,
	renameSync,
	rmSync,
	statSync,
	symlinkSync,
	truncateSync,
	writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { Database } from "../../../src/main/database/database.ts";
import { openSession } from "../../../src/main/session-store/reader.ts";
import { sessionFormatVersion } from "../../../src/shared/session/session.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { nextPush } from "../../support/hosts/lab-window.ts";
import { Desk, fixturePath, notesIn, readTables } from "./desk.ts";

const otherSession = "sessions/892db54/commit.quorate";

function cutOffEnd(path: string): void {
	truncateSync(path, statSync(path).size - 100);
}

describe("opening", () => {
	test.each(["open", "upload"] as const)(
		"%s returns to one session, also after a rename and a restart",
		async (way) => {
			const desk = await Desk.forTest();
			const path = desk.place("week.quorate");
			const original = readFileSync(path);
			expect(await Promise.all([desk[way](path), desk[way](path)])).toEqual(["week", "week"]);
			expect(await desk.hasUnsavedChanges("week")).toBe(false);
			await desk.addNote("week", "mine");
			await desk.client.call("sessions.rename", { session: "week", to: "renamed" });
			await desk.client.call("sessions.duplicate", { session: "renamed" });
			await desk.restart();
			// Only a path shows that it is the same file.
			const reopened = await desk[way](path);
			expect(await desk.listEarlierWork(reopened)).toEqual(way === "upload" ? ["renamed"] : []);
			expect(way === "upload" ? await desk.decide(reopened, "renamed") : reopened).toBe("renamed");
			expect(await desk.hasUnsavedChanges("renamed")).toBe(true);
			expect(await desk.hasUnsavedChanges("renamed copy")).toBeUndefined();
			expect(desk.libraryFiles).toHaveLength(2);
			expect(readFileSync(path).equals(original)).toBe(true);
			expect(readdirSync(desk.home.path)).toEqual(["week.quorate"]);
			expect(readdirSync(join(desk.lab.folder, ".incoming"))).toEqual([]);

			desk.place("week.quorate", otherSession);
			expect(await desk[way](path)).toBe("week");
			expect(notesIn(join(desk.lab.folder, "renamed.quorate"))).toContain("mine");
		},
	);

	test("a recipient gets the end of the branch that the author worked on last, or pinned notes to", async () => {
		const desk = await Desk.forTest();
		const { client } = desk;
		const { id, session } = await desk.startPaused();
		const positionOfCopy = async (name: string): Promise<unknown> => {
			await desk.saveDownload(await client.call("files.session", { session }), desk.home.file(name));
			const received = await desk.open(desk.home.file(name));
			return (await client.call("sessions.readPosition", { session: received, branch: null })).position;
		};
		const paused = { speed: "max", startPaused: true } as const;
		const fork = await client.call("runs.fork", {
			...paused,
			runId: id,
			atUs: 50_000,
			commands: [],
			untilUs: null,
			separate: false,
		});
		expect(await positionOfCopy("undone.quorate")).toEqual({ branch: 1, atUs: null, isUnseen: true });
		await client.call("runs.stop", { runId: fork.run.id });
		const continued = await client.call("runs.continue", { ...paused, session, branch: 0 });
		await desk.runUntil(continued.run.id, 2_500_000);
		expect(await positionOfCopy("redone.quorate")).toEqual({ branch: 0, atUs: null, isUnseen: true });
		const pin = { atUs: fork.run.forkUs, node: -1 };
		await client.call("notes.add", { session, branch: 1, eventIndex: -1, text: "Look here", pin });
		expect(await positionOfCopy("annotated.quorate")).toEqual({ branch: 1, atUs: null, isUnseen: true });
	});

	test("an origin in format 1 still ties a file to its unchanged session", async () => {
		const desk = await Desk.forTest();
		const path = desk.place("week.quorate", "sessions/format-2/kept.quorate");
		cpSync(path, join(desk.lab.folder, "earlier.quorate"));
		cpSync(fixturePath("origins/format-1.json"), join(desk.lab.folder, ".origins", "earlier.json"));
		expect(await desk.open(path)).toBe("earlier");
		expect(await desk.hasUnsavedChanges("earlier")).toBe(false);
	});

	test("a moved or linked file keeps its session, and a copy gets its own", async () => {
		const desk = await Desk.forTest();
		const session = await desk.open(desk.place("week.quorate"));
		expect(await desk.open(desk.place("copy.quorate"))).toBe("copy");
		const moved = desk.home.file("moved.quorate");
		const link = desk.home.file("link.quorate");
		renameSync(desk.home.file("week.quorate"), moved);
		symlinkSync(moved, link);
		expect([await desk.open(moved), await desk.open(link)]).toEqual([session, session]);
		await desk.addNote(session, "mine");
		await desk.save(session);
		expect(notesIn(moved)).toContain("mine");
		expect(lstatSync(link).isSymbolicLink()).toBe(true);
	});

	test("a damaged working copy or origin neither hides nor replaces the file", async () => {
		const desk = await Desk.forTest();
		const path = desk.place("week.quorate");
		await desk.open(path);
		const workingCopy = Database.open(join(desk.lab.folder, "week.quorate"), "write");
		workingCopy.execute("UPDATE parts SET records = x'00'");
		workingCopy.close();
		expect(await desk.save("week")).toEqual({ kind: "cancelled" });
		expect(await desk.open(path)).toBe("week 2");
		writeFileSync(join(desk.lab.folder, ".origins", "week 2.json"), "{");
		expect(await desk.open(path)).toBe("week 3");
	});

	test("after its working copy is deleted, a file opens as it was saved", async () => {
		const desk = await Desk.forTest();
		const run = await desk.startPaused();
		const path = desk.home.file(`${run.session}.quorate`);
		await desk.saveAs(run.session, path);
		await desk.runUntil(run.id, 2_500_000);
		await desk.client.call("runs.stop", { runId: run.id });
		await desk.client.call("sessions.trash", { session: run.session });
		const opened = await desk.client.call("runs.open", { session: await desk.open(path), branch: 0, salvage: true });
		expect(opened.run.events).toBe(readTables(path).branches?.[0]?.event_count);
	});
});

describe("Save", () => {
	test.each(["format-2/two-runs", "format-2/kept", "format-3/module", "format-4/skip"])(
		"adds a note to %s and keeps every other row",
		async (fixture) => {
			const desk = await Desk.forTest();
			const path = desk.place("week.quorate", `sessions/${fixture}.quorate`);
			chmodSync(path, 0o664);
			const before = readTables(path);
			const session = await desk.open(path);
			await desk.addNote(session, "mine");
			expect(await desk.save(session)).toMatchObject({ kind: "saved", name: "week.quorate" });
			const notes = [...(before.notes ?? []), expect.objectContaining({ text: "mine" })];
			expect(readTables(path)).toEqual({ ...before, notes, seal: expect.anything() });
			expect(desk.dialogs.proposals).toEqual([]);
			expect(statSync(path).mode & 0o777).toBe(0o664);
			expect(readdirSync(desk.home.path)).toEqual(["week.quorate"]);
			expect(await desk.hasUnsavedChanges(session)).toBe(false);
			expect(await desk.open(path)).toBe(session);
		},
	);

	test("asks once for a live run, includes its latest note, and is still complete after quitting", async () => {
		const desk = await Desk.forTest();
		const { id, session } = await desk.startPaused();
		const path = desk.home.file("mine.quorate");
		desk.dialogs.paths.push(desk.home.file("mine"));
		for (let count = 1; count <= 10; count++) {
			await desk.addNote(session, `note ${count}`);
			await desk.save(session);
			expect(notesIn(path)).toHaveLength(count);
		}
		await desk.runUntil(id, 2_500_000);
		expect(await desk.hasUnsavedChanges(session)).toBe(true);
		const saving = desk.lab.service.documents.save(session, () => {});
		await desk.restart();
		await saving;
		expect(desk.dialogs.proposals).toHaveLength(1);
		expect(desk.dialogs.recent).toContain(path);
		expect(await desk.open(path)).toBe(session);
		expect(await desk.hasUnsavedChanges(session)).toBe(false);
		expect(await runCli(["verify", path])).toMatchObject({ code: 0 });
	});

	test.each(["sessions/format-1/pair.quorate", otherSession])("upgrades %s in place", async (fixture) => {
		const desk = await Desk.forTest();
		const path = desk.place("week.quorate", fixture);
		const read = () => {
			const session = openSession(path);
			const { formatVersion, header, planText, branches, damage } = session;
			const contents = { header, planText, branches, damage, events: [...session.events({ branch: 0 })].length };
			session.close();
			return { formatVersion, contents, notes: notesIn(path) };
		};
		const before = read();
		expect(before.formatVersion).toBeLessThan(sessionFormatVersion);
		const session = await desk.open(path);
		await desk.addNote(session, "mine");
		expect(read()).toEqual(before);
		await desk.save(session);
		expect(desk.dialogs.proposals).toEqual([]);
		expect(read()).toEqual({ ...before, formatVersion: sessionFormatVersion, notes: [...before.notes, "mine"] });
		expect([await desk.open(path), await desk.hasUnsavedChanges(session)]).toEqual([session, false]);
	});

	test.each<{ reason: string; fixture?: string; change?(path: string, desk: Desk): unknown }>([
		{ reason: "is a hand-in", fixture: "assignments/format-6/right.quorate" },
		{ reason: "is damaged", change: cutOffEnd },
		{ reason: "is read-only", change: (path) => chmodSync(path, 0o444) },
		{ reason: "has changed", change: (_, desk) => desk.place("week.quorate", otherSession) },
		{ reason: "was moved or deleted", change: (path) => rmSync(path) },
	])("becomes Save As: $reason", async ({ reason, fixture, change }) => {
		const desk = await Desk.forTest();
		const path = desk.place("week.quorate", fixture);
		const read = (): string | null => (existsSync(path) ? readFileSync(path, "base64") : null);
		const session = await desk.open(path);
		await desk.addNote(session, "mine");
		change?.(path, desk);
		const before = read();
		const target = desk.home.file("other.quorate");
		desk.dialogs.paths.push(target);
		await desk.save(session);
		expect(desk.dialogs.proposals).toMatchObject([{ title: expect.stringContaining(reason) }]);
		expect(read()).toBe(before);
		expect(readTables(target)).toEqual(readTables(desk.lab.service.library.pathOf(session)));
		expect(notesIn(target)).toContain("mine");
		expect(await desk.open(target)).toBe(session);
	});

	test("a file that was damaged from the start has one session, and is not written", async () => {
		const desk = await Desk.forTest();
		const path = desk.place("week.quorate");
		cutOffEnd(path);
		expect([await desk.open(path), await desk.open(path)]).toEqual(["week", "week"]);
		await desk.save("week");
		expect(desk.dialogs.proposals).toMatchObject([{ title: "Save As: week.quorate is damaged" }]);
	});

	test("works with a new name in the library's folder", async () => {
		const desk = await Desk.forTest();
		const { session } = await desk.startPaused();
		const path = join(desk.lab.folder, "mine.quorate");
		await desk.saveAs(session, path);
		await desk.addNote(session, "mine");
		expect(await desk.open(path)).toBe(session);
		await desk.save(session);
		expect(notesIn(path)).toEqual(["mine"]);
	});
});

test("a report and its default name follow the saved file, not the working copy", async () => {
	const desk = await Desk.forTest();
	const run = await desk.startPaused();
	await desk.client.call("runs.command", { runId: run.id, line: "crash server-1", atUs: null });
	await desk.runUntil(run.id, 200_000);
	await desk.saveAs(run.session, desk.home.file("outage.quorate"));
	const filters = { fromUs: null, toUs: null, kinds: null, nodes: null, search: null, drawing: null };
	const request = { ...filters, runId: run.id, format: "html", omitsCauses: true } as const;
	const { bytes } = await desk.client.call("exports.preview", { ...request, bytesMax: 10_000_000 });
	const report = new TextDecoder().decode(bytes);
	expect(report).toContain("quorate verify outage.quorate");
	expect(report).not.toContain(run.session);
	const finished = nextPush(desk.client, "job", ({ job }) => job.state === "done");
	await desk.client.call("jobs.export", request);
	expect(JSON.stringify(await finished)).toContain('"name":"outage.html"');
});
