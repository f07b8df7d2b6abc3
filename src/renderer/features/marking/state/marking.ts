/**
 * Controls the marking of a class's submissions (hand-ins): the records, the open answer and unsaved input. Outlives
 * the marking screen.
 */

import type { CallReply } from "../../../../contract/calls.ts";
import type { LabClient } from "../../../../contract/client.ts";
import { uploadPartBytesMax } from "../../../../contract/file-calls.ts";
import { SerialQueue } from "../../../../shared/serial-queue.ts";
import { type Attempt, editMark, type Mark, type MarkFields } from "../../../../teaching/marking/attempts.ts";
import {
	type ClassResults,
	deriveClassResults,
	type StudentResult,
} from "../../../../teaching/marking/class-results.ts";
import type { Correction } from "../../../../teaching/marking/key-correction.ts";
import { type Change, type NewDecision, withBasis } from "../../../../teaching/marking/overrides.ts";
import { hasOutgrownWorksheet } from "../../../../teaching/marking/worksheet-age.ts";
import { randomHex } from "../../../state/random-hex.ts";
import { Store } from "../../../state/store.ts";
import type { TableViewState } from "../../../state/table-view.ts";
import type { UnsavedItem } from "../../../state/unsaved-work.ts";
import { strings } from "../../../strings.ts";
import { nextUnmarked, type OpenAnswer, preserveSelection } from "./marking-order.ts";
import { describeUnsavedMarks } from "./unsaved-marks.ts";

type MarkingView = CallReply<"marking.continue">;

interface MarkingProgress {
	/** `waiting`: for the work on another assignment. */
	readonly kind: "waiting" | "reading" | "marking";
	readonly done: number;
	readonly total: number;
}

export interface MarkingState extends MarkingView {
	/** Derived from `records` and the unsaved input. */
	readonly results: ClassResults;
	readonly isSaved: boolean;
	readonly open: OpenAnswer | null;
	/** Also counts a selection of the answer that is already open, which must get the keyboard again. */
	readonly selectionCount: number;
	readonly progress: MarkingProgress | null;
}

interface UnsavedChange {
	readonly assignment: string;
	readonly change: Change;
	isSent: boolean;
}

/** The file's path without the selected folder, unless that folder names a Moodle participant. */
function submissionPath({
	webkitRelativePath: path = "",
	name,
}: File & { readonly webkitRelativePath?: string }): string {
	const parts = path.split("/");
	return (parts.slice(parts[0]?.includes("_assignsubmission_") ? 0 : 1).join("/") || name).replaceAll("\\", "/");
}

const saveDebounceMs = 400;

export interface MarkingDependencies {
	readonly client: Pick<LabClient, "call" | "on">;
	fail(error: unknown): void;
}

export class Marking {
	/** `opened` is null while no assignment is open. */
	readonly store = new Store<{ readonly opened: MarkingState | null }>({ opened: null });
	/** The search and the order of the table, which stay while the teacher looks at a student's run. */
	tableView: TableViewState | null = null;
	readonly #client: MarkingDependencies["client"];
	readonly #fail: MarkingDependencies["fail"];
	#unsaved: UnsavedChange[] = [];
	#saveTimer: ReturnType<typeof setTimeout> | undefined;
	#saving: Promise<unknown> = Promise.resolve();
	/** Serialises uploads and marking runs. */
	readonly #workQueue = new SerialQueue();
	/** By assignment, because the work continues while its assignment is closed. */
	readonly #progress = new Map<string, MarkingProgress | null>();

	constructor({ client, fail }: MarkingDependencies) {
		this.#client = client;
		this.#fail = fail;
		client.on("assignmentProgress", ({ done, total }) => {
			for (const [assignment, progress] of this.#progress)
				if (progress?.kind === "marking") this.#setProgress(assignment, { kind: "marking", done, total });
		});
	}

	get #state(): MarkingState | null {
		return this.store.get().opened;
	}

	get #assignment(): string {
		return this.#state?.assignment ?? "";
	}

	/** Ignores replies for an assignment that is no longer open. */
	#set(assignment: string, changes: Partial<MarkingState>): void {
		if (this.#state?.assignment === assignment) this.store.set({ opened: { ...this.#state, ...changes } });
	}

	#setProgress(assignment: string, progress: MarkingProgress | null): void {
		this.#progress.set(assignment, progress);
		this.#set(assignment, { progress });
	}

	#derive(view: MarkingView, open: OpenAnswer | null): Omit<MarkingState, "progress" | "selectionCount"> {
		const changes = this.#unsaved.flatMap(({ assignment, change }) => (assignment === view.assignment ? change : []));
		const marks = [
			...view.records.marks,
			...changes
				.filter((entry) => "target" in entry)
				.map(({ target, after }) => ({ target, value: after, revision: "" })),
		];
		const results = deriveClassResults({
			...view.records,
			marks,
			decisions: [...view.records.decisions, ...changes.filter((entry) => "kind" in entry)],
		});
		return { ...view, results, isSaved: changes.length === 0, open: preserveSelection(results, open) };
	}

	#update(view: MarkingView): void {
		const warnings = [...new Set([...(this.#state?.warnings ?? []), ...view.warnings])];
		this.#set(view.assignment, this.#derive({ ...view, warnings }, this.#state?.open ?? null));
	}

	/** Opens an assignment of the library with its earlier hand-ins. Interrupted marking resumes in the background. */
	async open(assignment: string): Promise<void> {
		await this.save();
		const view = await this.#client.call("marking.continue", { assignment });
		this.tableView = null;
		const progress = this.#progress.get(assignment) ?? null;
		this.store.set({ opened: { ...this.#derive(view, null), selectionCount: 0, progress } });
		if (!view.isComplete) this.#markAfter(() => this.save()).catch(this.#fail);
	}

	async refresh(): Promise<void> {
		const view = await this.#client.call("marking.continue", { assignment: this.#assignment });
		// Filling in a worksheet replaces the roster too.
		const hasNewRoster = JSON.stringify(view.records.roster) !== JSON.stringify(this.#state?.records.roster);
		this.#update(view);
		if (hasNewRoster) this.#dismissOldWorksheetWarning();
	}

	#dismissOldWorksheetWarning(): void {
		this.setWarnings(this.#state?.warnings.filter((warning) => warning !== strings.marking.oldWorksheet) ?? []);
	}

	/** Uploads files and marks them. A file that cannot be read becomes a warning. */
	async add(files: readonly File[]): Promise<void> {
		if (files.length === 0) return;
		const download = randomHex(12);
		const before = this.#state;
		await this.#markAfter(async (assignment) => {
			for (const [done, file] of files.entries()) {
				this.#setProgress(assignment, { kind: "reading", done, total: files.length });
				try {
					await this.#client.call("marking.add", {
						assignment,
						upload: await this.#upload(file),
						path: submissionPath(file),
						download,
					});
				} catch (error) {
					this.#set(assignment, {
						warnings: [
							...(this.#state?.warnings ?? []),
							strings.marking.notAdded(submissionPath(file), (error as Error).message),
						],
					});
				}
			}
		});
		const after = this.#state;
		if (
			before !== null &&
			after?.assignment === before.assignment &&
			hasOutgrownWorksheet(before.records, after.records)
		)
			this.setWarnings([...new Set([...after.warnings, strings.marking.oldWorksheet])]);
	}

	/** Corrects the answer key and marks again. Null undoes the last correction. */
	correct(correction: Correction | null): Promise<void> {
		return this.#markAfter(async (assignment) => {
			await this.save();
			await this.#client.call("marking.correct", { assignment, correction });
		});
	}

	/** @returns how the file was understood; null if it was not used */
	async setRoster(table: Uint8Array): Promise<CallReply<"marking.roster"> | null> {
		// Only saved decisions follow their students to the new list.
		if (!(await this.save())) return null;
		const report = await this.#client.call("marking.roster", { assignment: this.#assignment, table });
		await this.refresh();
		this.#dismissOldWorksheetWarning();
		return report;
	}

	#markAfter(prepare: (assignment: string) => Promise<unknown>): Promise<void> {
		const assignment = this.#assignment;
		if (this.#workQueue.length > 0 && this.#state?.progress === null)
			this.#setProgress(assignment, { kind: "waiting", done: 0, total: 0 });
		return this.#workQueue.add(async () => {
			try {
				await prepare(assignment);
				this.#setProgress(assignment, { kind: "marking", done: 0, total: 0 });
				this.#update(await this.#client.call("marking.run", { assignment }));
			} finally {
				this.#setProgress(assignment, null);
			}
		});
	}

	/** Uploads cannot be empty, so an empty file becomes a space. It is unreadable either way. */
	async #upload(file: File): Promise<string> {
		const content = file.size === 0 ? new Blob([" "]) : file;
		const readPart = async (offset: number): Promise<Uint8Array> =>
			new Uint8Array(await content.slice(offset, offset + uploadPartBytesMax).arrayBuffer());
		// Read first, so that a locked file does not occupy one of the few upload slots.
		const firstPart = await readPart(0);
		const { upload } = await this.#client.call("uploads.begin", { name: file.name, bytes: content.size });
		for (let offset = 0; offset < content.size; offset += uploadPartBytesMax)
			await this.#client.call("uploads.part", { upload, part: offset === 0 ? firstPart : await readPart(offset) });
		return upload;
	}

	/** Removes Quorate's copies of the hand-ins, and the marks. */
	async remove(): Promise<void> {
		const assignment = this.#assignment;
		await this.#client.call("marking.remove", { assignment });
		this.#unsaved = this.#unsaved.filter((entry) => entry.assignment !== assignment);
		await this.open(assignment);
	}

	close(): void {
		void this.save();
		this.store.set({ opened: null });
	}

	setWarnings(warnings: readonly string[]): void {
		this.#set(this.#assignment, { warnings });
	}

	select(open: OpenAnswer | null): void {
		this.#set(this.#assignment, { open, selectionCount: (this.#state?.selectionCount ?? 0) + 1 });
		void this.save();
	}

	/**
	 * Opens the next unmarked answer, in the table's order.
	 * @param found the students whom the table's search shows. Their answers come first.
	 */
	next(found: readonly StudentResult[] = []): void {
		if (this.#state === null) return;
		const { results, open } = this.#state;
		const rows = new Map(this.tableView?.order.map((id, row) => [id, row]));
		const rowOf = ({ student }: StudentResult): number => rows.get(student.id) ?? rows.size;
		const students = results.students.toSorted((a, b) => rowOf(a) - rowOf(b));
		this.select(nextUnmarked({ students: found }, open) ?? nextUnmarked({ students }, open) ?? open);
	}

	/** Edits a mark. The change is shown at once, and saved when the teacher stops typing. */
	edit(attempt: Attempt, mark: Mark, fields: MarkFields): void {
		const edit = editMark(attempt, mark, fields);
		const { target } = edit;
		const last = this.#unsaved.at(-1);
		const queued = last?.isSent === false && "target" in last.change ? last.change : null;
		const isSameTarget = queued?.target.attempt === target.attempt && queued.target.question === target.question;
		if (isSameTarget) this.#unsaved.pop();
		this.#enqueue([isSameTarget ? { ...edit, before: queued.before } : edit]);
	}

	decide(decision: NewDecision): void {
		if (this.#state !== null) this.apply([withBasis(decision, this.#state.results)]);
	}

	/** Warnings and changed totals are texts that may have names, so they are replaced too. */
	async setAnonymous(isOn: boolean): Promise<void> {
		this.#set(this.#assignment, { warnings: [], changes: [] });
		this.decide({ kind: "anonymity", isOn });
		if (await this.save()) await this.refresh();
	}

	/** Applies changes that are complete, such as keeping or withdrawing an override, and saves them at once. */
	apply(changes: readonly Change[]): void {
		this.#enqueue(changes);
		void this.save();
	}

	#enqueue(changes: readonly Change[]): void {
		if (this.#state === null) return;
		this.#unsaved.push(...changes.map((change) => ({ assignment: this.#assignment, change, isSent: false })));
		this.#update(this.#state);
		clearTimeout(this.#saveTimer);
		this.#saveTimer = setTimeout(() => void this.save(), saveDebounceMs);
	}

	/**
	 * Sends unsaved input at once, also while the page unloads. Failed input is retried on the next save. @returns
	 * whether all input is saved
	 */
	async save(): Promise<boolean> {
		clearTimeout(this.#saveTimer);
		const batches = Map.groupBy(
			this.#unsaved.filter(({ isSent }) => !isSent),
			({ assignment }) => assignment,
		);
		this.#saving = Promise.all([
			this.#saving,
			...Array.from(batches, ([assignment, batch]) => this.#send(assignment, batch)),
		]).then(() => {});
		await this.#saving;
		return this.#state?.isSaved !== false;
	}

	listUnsaved(): readonly UnsavedItem[] {
		return describeUnsavedMarks(
			this.#unsaved.map(({ change }) => change),
			this.#state?.results.students ?? [],
		);
	}

	async #send(assignment: string, batch: readonly UnsavedChange[]): Promise<void> {
		for (const unsaved of batch) unsaved.isSent = true;
		try {
			const { conflicts, ...saved } = await this.#client.call("marking.save", {
				assignment,
				changes: batch.map(({ change }) => change),
			});
			// If an earlier batch failed, keep this one queued behind it, so that the retry of the older input cannot
			// overwrite it.
			const isInOrder = this.#unsaved.find((entry) => entry.assignment === assignment) === batch[0];
			if (isInOrder) this.#unsaved = this.#unsaved.filter((entry) => !batch.includes(entry));
			if (this.#state?.assignment === assignment)
				this.#update({ ...this.#state, records: { ...this.#state.records, ...saved }, warnings: conflicts });
		} catch (error) {
			this.#fail(error);
		} finally {
			for (const unsaved of batch) unsaved.isSent = false;
		}
	}

	/** Copies one run of a hand-in into the library. @returns its session */
	async importRun(hash: string, run: number): Promise<string> {
		await this.save();
		return (await this.#client.call("marking.importRun", { assignment: this.#assignment, hash, run })).session;
	}

	/** Repeats the run in which the student's program failed. @returns its session */
	async importFailingRun({ result }: Attempt, { name }: Mark, level?: string): Promise<string> {
		await this.save();
		return (
			await this.#client.call("marking.failingRun", {
				assignment: this.#assignment,
				hash: result?.hash ?? "",
				question: name,
				level,
			})
		).session;
	}
}
