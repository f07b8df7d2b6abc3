/** A desktop's lab service, and a folder with its user's files. */
import { copyFileSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { onTestFinished } from "vitest";
import type { CallReply } from "../../../src/contract/calls.ts";
import { Database } from "../../../src/main/database/database.ts";
import { uploadFile } from "../../../src/renderer/state/upload.ts";
import { required } from "../../../src/shared/errors.ts";
import { nextPush, startRequest, testLab } from "../../support/hosts/lab-window.ts";
import { ScriptedDialogs } from "../../support/hosts/scripted-dialogs.ts";
import { TempFolder } from "../../support/temp-folder.ts";

export const fixturePath = (name: string): string => join(import.meta.dirname, "../../fixtures", name);

/** Every row of a session file by table, read without the session store. */
export function readTables(path: string): Record<string, readonly Record<string, unknown>[]> {
	const database = Database.open(path, "read");
	try {
		const tables = database.prepare("SELECT name FROM sqlite_schema WHERE type = 'table'").all();
		return Object.fromEntries(tables.map(({ name }) => [name, database.prepare(`SELECT * FROM ${name}`).all()]));
	} finally {
		database.close();
	}
}

export const notesIn = (path: string): unknown[] => readTables(path).notes?.map(({ text }) => text) ?? [];

export class Desk {
	readonly home = new TempFolder();
	readonly dialogs = new ScriptedDialogs();
	lab = testLab(undefined, { desktop: this.dialogs });
	client = this.lab.connectClient();

	static async forTest(): Promise<Desk> {
		const desk = new Desk();
		onTestFinished(async () => {
			await desk.lab.close();
			desk.home.remove();
		});
		await desk.client.welcome;
		return desk;
	}

	get libraryFiles(): readonly string[] {
		return readdirSync(this.lab.folder).filter((name) => name.endsWith(".quorate"));
	}

	async restart(): Promise<void> {
		await this.lab.service.close();
		this.lab = testLab(this.lab.folder, { desktop: this.dialogs });
		this.client = this.lab.connectClient();
		await this.client.welcome;
	}

	/** Copies a fixture into the user's folder. */
	place(name: string, fixture = "sessions/78f5550/ping.quorate"): string {
		copyFileSync(fixturePath(fixture), this.home.file(name));
		return this.home.file(name);
	}

	async open(path: string): Promise<string> {
		this.dialogs.paths.push(path);
		return required((await this.client.call("files.open", {})).session, "a session");
	}

	upload(path: string): Promise<string> {
		return uploadFile(this.client, new File([readFileSync(path)], basename(path)));
	}

	async listEarlierWork(session: string): Promise<readonly string[]> {
		return (await this.client.call("files.earlierWork", { session })).copies.map((copy) => copy.session);
	}

	/** Answers the window's question as the window does. @returns the session that the user then sees */
	async decide(session: string, earlier: string | null): Promise<string> {
		await this.client.call("files.decideOnEarlierWork", { session, earlier });
		if (earlier !== null) await this.client.call("sessions.trash", { session });
		return earlier ?? session;
	}

	async startPaused(): Promise<CallReply<"runs.start">["run"]> {
		const { run } = await this.client.call("runs.start", startRequest("ping", { startPaused: true }));
		await this.runUntil(run.id, 100_000);
		return run;
	}

	async runUntil(runId: string, untilUs: number): Promise<void> {
		await this.client.call("runs.watch", { runId });
		const paused = nextPush(this.client, "paused", ({ virtualUs }) => virtualUs === untilUs);
		await this.client.call("runs.runUntil", { runId, untilUs, waitFor: null });
		await paused;
	}

	async addNote(session: string, text: string): Promise<void> {
		await this.client.call("notes.add", { session, branch: 0, eventIndex: -1, text });
	}

	async hasUnsavedChanges(session: string): Promise<boolean | undefined> {
		return (await this.client.call("files.ofSession", { session })).file?.hasUnsavedChanges;
	}

	save(session: string): Promise<CallReply<"files.save">> {
		return this.client.call("files.saveSession", { session, isSaveAs: false });
	}

	saveAs(session: string, path: string): Promise<CallReply<"files.save">> {
		this.dialogs.paths.push(path);
		return this.client.call("files.saveSession", { session, isSaveAs: true });
	}

	saveDownload({ ticket }: { readonly ticket: string }, path: string): Promise<CallReply<"files.save">> {
		this.dialogs.paths.push(path);
		return this.client.call("files.save", { ticket });
	}
}
