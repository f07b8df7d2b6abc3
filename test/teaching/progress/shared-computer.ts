/** A computer that several learners use in turn: a real lab service, and one window that can search what it is told. */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join, relative } from "node:path";
import { onTestFinished, vi } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import { type PushName, pushes } from "../../../src/contract/pushes.ts";
import { loadHandIn } from "../../../src/renderer/features/assignments/state/hand-in-content.ts";
import type { Learner, Learners } from "../../../src/renderer/features/learners/state/learner.ts";
import { required } from "../../../src/shared/errors.ts";
import { type Assignment, readAssignment } from "../../../src/teaching/assignment/assignment.ts";
import { startRequest, type TestLab, testLab } from "../../support/hosts/lab-window.ts";
import { LessonTab } from "../lessons/lesson-tab.ts";

const fixture = new URL("../../fixtures/assignments/format-9-solvers/one-link.assignment.json", import.meta.url);
const assignment: Assignment = readAssignment(readFileSync(fixture, "utf8"), "fixture");

const labWith = (text: string): string =>
	`# ${text}\n${readFileSync(new URL("../../../resources/labs/ping/lab.yaml", import.meta.url), "utf8")}`;

export const documentWith = (text: string) =>
	({ text: labWith(text), guide: "", encoding: "utf-8", hasBom: false, base: null }) as const;

export class SharedComputer {
	readonly lab: TestLab;
	readonly tab: LessonTab;
	readonly client: LabClient;
	readonly learners: Learners;
	/** What the service has pushed since the present learner sat down. */
	#pushed: unknown[] = [];

	constructor(lab = testLab()) {
		// A lesson's run animates in frames.
		vi.stubGlobal("requestAnimationFrame", () => 0);
		vi.stubGlobal("cancelAnimationFrame", () => {});
		onTestFinished(() => void vi.unstubAllGlobals());
		this.lab = lab;
		this.tab = new LessonTab(lab);
		this.client = this.tab.host.client;
		this.learners = this.tab.learners;
		for (const push of Object.keys(pushes) as PushName[]) this.client.on(push, (content) => this.#pushed.push(content));
	}

	get learner(): Learner {
		return required(this.learners.current, "a learner");
	}

	/** Continues as the learner with this name, or begins. @param name null works without a name */
	async sitDown(name: string | null): Promise<void> {
		await this.learners.load();
		const known = this.learners.store.get().all.find(({ people }) => people[0] === name);
		if (name === null || known !== undefined) this.learners.choose(known?.id ?? null);
		else this.learners.begin([name]);
		await this.learners.load();
		if (name !== null) await this.learners.beginAssignedWork(assignment.id, { name, number: "" });
		this.#pushed = [];
	}

	get logStore(): ReturnType<Learners["logStore"]> {
		return this.learners.logStore({ lesson: "one-link", assignment: assignment.id });
	}

	/** Opens the assignment's lesson, presses "Explore with all tools", and adds a note. @returns the session */
	async explore(note: string): Promise<string> {
		await this.tab.openAssignment({ assignment });
		if (this.tab.lesson.state.run === null) await this.tab.lesson.performMainAction();
		const { id, session } = required(await this.tab.lesson.explore(), "an explored run");
		await this.addNote(session, note);
		await this.client.call("runs.stop", { runId: id });
		this.tab.close();
		return session;
	}

	/** Leaves a paused run whose lab contains the text. */
	async startRun(text: string): Promise<{ readonly id: string; readonly session: string }> {
		return (await this.client.call("runs.start", startRequest("ping", { labText: labWith(text), startPaused: true })))
			.run;
	}

	async addNote(session: string, text: string): Promise<void> {
		await this.client.call("notes.add", { session, branch: 0, eventIndex: -1, text });
	}

	async listSessions(): Promise<readonly string[]> {
		return (await this.client.call("sessions.list", {})).sessions.map(({ session }) => session);
	}

	async readNotes(session: string): Promise<readonly string[]> {
		// Flushes the notes of a live run.
		await this.client.call("sessions.attachments", { session });
		return (await this.client.call("notes.list", { session })).notes.map(({ text }) => text);
	}

	download(ticket: string, name: string): File {
		return new File([readFileSync(this.lab.service.files.get(ticket).path)], name);
	}

	async handIn(): Promise<{ readonly file: File; readonly missingSessions: number }> {
		const work = required(this.learners.assignedWork(assignment.id), "a work");
		const { request } = await loadHandIn({ client: this.client, learners: this.learners }, assignment, work);
		const { file, missingSessions } = await this.client.call("assignments.handIn", request);
		return { file: this.download(file.ticket, file.name), missingSessions };
	}

	async saveProgress(): Promise<File> {
		return this.download(await this.learners.exportFile(this.learner, "progress.json"), "progress.json");
	}

	async archive(): Promise<{ readonly file: File; readonly stamp: string }> {
		const { ticket, stamp } = await this.learners.archive(this.learner, "work.qarchive");
		return { file: this.download(ticket, "work.qarchive"), stamp };
	}

	async finish(): Promise<File> {
		const { file, stamp } = await this.archive();
		await this.learners.remove(this.learner.id, stamp);
		return file;
	}

	/** Everything that the window's screens can get from the library, and what it was pushed. */
	async readScreens(): Promise<string> {
		const { client } = this;
		const data: unknown[] = [this.#pushed];
		const lists = ["sessions.list", "sessions.listTrash", "sessions.listPlain", "runs.list"] as const;
		for (const call of lists) data.push(await client.call(call, {}));
		for (const session of await this.listSessions()) {
			data.push(await this.readNotes(session));
			for (const call of ["sessions.describe", "sessions.readLayout", "files.ofSession", "files.earlierWork"] as const)
				data.push(await client.call(call, { session }));
		}
		for (const { draft } of (await client.call("drafts.list", {})).drafts)
			data.push(await client.call("drafts.read", { draft }));
		if (this.learners.current !== null) data.push(await this.logStore.append([]));
		return JSON.stringify(data);
	}

	/** The library's files and folders whose path or bytes contain the text, in any case. */
	findInLibrary(text: string): readonly string[] {
		const { folder } = this.lab;
		const has = (content: string): boolean => content.toLowerCase().includes(text.toLowerCase());
		return readdirSync(folder, { recursive: true, withFileTypes: true })
			.map(({ parentPath, name }) => join(parentPath, name))
			.filter((path) => {
				if (has(relative(folder, path))) return true;
				return statSync(path, { throwIfNoEntry: false })?.isFile() === true && has(readFileSync(path, "latin1"));
			})
			.map((path) => relative(folder, path));
	}

	/** Ends the runs first, because reading a file here would release the locks of its recorder. */
	async endAllRuns(): Promise<void> {
		const previous = this.learners.owner;
		for (const { id: owner } of (await this.client.call("progress.list", {})).learners) {
			await this.client.call("progress.selectOwner", { owner });
			for (const { id } of (await this.client.call("runs.list", {})).runs)
				await this.client.call("runs.stop", { runId: id });
		}
		await this.client.call("progress.selectOwner", { owner: previous });
		this.#pushed = [];
	}

	async close(): Promise<void> {
		this.tab.close();
		await this.lab.close();
	}
}
