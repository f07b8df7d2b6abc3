/** What the desktop application writes when the user saves a file, and what it refuses to replace. */

import {
	chmodSync,
	copyFileSync,
	mkdirSync,
	readdirSync,
	readFileSync,
	statSync,
	symlinkSync,
	writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { Database } from "../../../src/main/database/database.ts";
import { SessionWriter } from "../../../src/main/session-store/writer.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { openKey } from "../../support/hosts/lab-window.ts";
import { Desk, fixturePath, readTables } from "./desk.ts";

const modeOf = (path: string): number => statSync(path).mode & 0o777;

function storePicture({ client }: Desk, name = "run.svg"): Promise<{ readonly ticket: string }> {
	return client.call("files.store", { name, mediaType: "image/svg+xml", bytes: Buffer.from("<svg/>") });
}

test("a name gets its extension, and the file the permissions of any new file", async () => {
	const desk = await Desk.forTest();
	const picture = await storePicture(desk, `${"long ".repeat(40)}.svg`);
	for (const name of ["a", "b.", "c 10.15", "d.SVG"]) await desk.saveDownload(picture, desk.home.file(name));
	await expect(desk.saveDownload(picture, desk.home.file("e.pdf"))).rejects.toThrow("not a .pdf file");
	expect(readdirSync(desk.home.path)).toEqual(["a.svg", "b.svg", "c 10.15.svg", "d.SVG"]);
	writeFileSync(desk.home.file("ordinary"), "");
	expect(modeOf(desk.home.file("a.svg"))).toBe(modeOf(desk.home.file("ordinary")));
});

test("a file is replaced only after a question, from the system or from Quorate", async () => {
	const desk = await Desk.forTest();
	const picture = await storePicture(desk);
	const path = desk.home.file("a.svg");
	writeFileSync(path, "old");
	expect(await desk.saveDownload(picture, path)).toEqual({ kind: "cancelled" });
	expect(desk.dialogs.proposals).toHaveLength(2);
	desk.dialogs.asksBeforeReplacing = true;
	// The system has not seen the name with its extension.
	await desk.saveDownload(picture, desk.home.file("a"));
	expect(readFileSync(path, "utf8")).toBe("old");
	await desk.saveDownload(picture, path);
	expect(desk.dialogs.questions).toEqual([path, path]);
	expect(readFileSync(path, "utf8")).toBe("<svg/>");

	chmodSync(path, 0o444);
	await expect(desk.saveDownload(picture, path)).rejects.toThrow("is read-only");
	mkdirSync(desk.home.file("folder.svg"));
	await expect(desk.saveDownload(picture, desk.home.file("folder"))).rejects.toThrow("is not a file");
});

test("keys and marks are private, and a key and an assignment never replace each other", async () => {
	const desk = await Desk.forTest();
	const { client, home } = desk;
	const keyText = readFileSync(fixturePath("assignments/format-6/a-walkthrough.key.json"), "utf8");
	await openKey(client, keyText);
	const download = async (kind: "key" | "assignment" | "feedback"): Promise<{ readonly ticket: string }> =>
		(await client.call("marking.download", { assignment: JSON.parse(keyText).assignment.id, kind })).file;
	for (const kind of ["assignment", "key", "feedback"] as const)
		await desk.saveDownload(await download(kind), home.file("week3"));
	writeFileSync(home.file("ordinary"), "");
	const assignmentPath = home.file("week3.assignment.json");
	const keyPath = home.file("week3.key.json");
	expect([assignmentPath, keyPath, home.file("week3.zip")].map(modeOf)).toEqual([
		modeOf(home.file("ordinary")),
		0o600,
		0o600,
	]);

	desk.dialogs.asksBeforeReplacing = true;
	await expect(desk.saveDownload(await download("key"), assignmentPath)).rejects.toThrow("must not replace it");
	await expect(desk.saveDownload(await download("assignment"), keyPath)).rejects.toThrow("must not replace it");
	expect(JSON.parse(readFileSync(assignmentPath, "utf8")).format).toBe("quorate-assignment");
	chmodSync(keyPath, 0o644);
	await desk.saveDownload(await download("key"), keyPath);
	expect(modeOf(keyPath)).toBe(0o600);
});

test("no save touches a session that is being recorded, by any of its paths", async () => {
	const desk = await Desk.forTest();
	desk.dialogs.asksBeforeReplacing = true;
	const { id, session } = await desk.startPaused();
	const other = await desk.open(desk.place("other.quorate"));
	const path = desk.lab.service.library.pathOf(session);
	const { ino } = statSync(path);
	const earlyCopy = await desk.client.call("files.session", { session });
	await desk.runUntil(id, 2_500_000);
	symlinkSync(desk.lab.folder, desk.home.file("library"));
	symlinkSync(path, desk.home.file("link.quorate"));
	for (const target of [path, desk.home.file(join("library", session)), desk.home.file("link.quorate")]) {
		expect(await desk.saveDownload(earlyCopy, target)).toMatchObject({ kind: "saved" });
		expect(await desk.saveAs(session, target)).toMatchObject({ kind: "saved" });
		await expect(desk.saveAs(other, target)).rejects.toThrow("is a session that Quorate has open");
	}
	await desk.client.call("runs.stop", { runId: id });
	expect(statSync(path).ino).toBe(ino);
	expect(readTables(path).branches).toMatchObject([{ until_us: 2_500_000 }]);
	expect(await runCli(["verify", path])).toMatchObject({ code: 0 });
});

test("a session that another writer holds is not replaced", async () => {
	const desk = await Desk.forTest();
	const { session } = await desk.startPaused();
	const path = desk.place("held.quorate");
	const writer = SessionWriter.open(path);
	onTestFinished(() => writer.close());
	desk.dialogs.confirmations.push(true);
	await expect(desk.saveAs(session, path)).rejects.toMatchObject({ code: "session-locked" });
});

test("the journal of a replaced session does not damage the new one", async () => {
	const desk = await Desk.forTest();
	const { session } = await desk.startPaused();
	const path = desk.home.file("killed.quorate");
	const source = Database.open(desk.place("source.quorate"), "write");
	source.pragma("journal_mode = WAL");
	source.execute("DELETE FROM parts");
	for (const suffix of ["", "-wal"]) copyFileSync(source.path + suffix, path + suffix);
	source.close();
	desk.dialogs.confirmations.push(true);
	await desk.saveAs(session, path);
	expect(readdirSync(desk.home.path)).toEqual(["killed.quorate", "source.quorate"]);
	expect(await runCli(["verify", path])).toMatchObject({ code: 0 });
});
