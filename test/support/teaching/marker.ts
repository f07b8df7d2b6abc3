/** One teacher's computer, with the window's folder for one assignment. Marks on this thread. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { workerTasks } from "../../../src/main/teaching/assignment/worker-tasks.ts";
import type { PlannedMerge } from "../../../src/main/teaching/marking/backup-exchange.ts";
import type { ClassMarking, MarkOptions } from "../../../src/main/teaching/marking/class-marking.ts";
import { MarkingFolder } from "../../../src/main/teaching/marking/marking-folder.ts";
import { required } from "../../../src/shared/errors.ts";
import type { AssignmentKey } from "../../../src/teaching/assignment/assignment.ts";
import type { Side } from "../../../src/teaching/assignment/replaced-values.ts";
import { type Attempt, editMark, type Mark, type MarkFields } from "../../../src/teaching/marking/attempts.ts";
import type { ClassResults } from "../../../src/teaching/marking/class-results.ts";
import { readBackup } from "../../../src/teaching/marking/merge/backup.ts";
import type { MergeReview } from "../../../src/teaching/marking/merge/merge-review.ts";
import type { Change } from "../../../src/teaching/marking/overrides.ts";

const markOptions: MarkOptions = {
	pool: {
		threads: 1,
		run: async (_: string, input: Parameters<typeof workerTasks.markHandIn>[0]) => workerTasks.markHandIn(input),
	} as MarkOptions["pool"],
	onProgress() {},
	onBug(error) {
		throw error;
	},
};

export class Marker {
	readonly folder: MarkingFolder;
	readonly #path: string;

	constructor(path: string, key: AssignmentKey) {
		this.#path = path;
		this.folder = new MarkingFolder(path);
		this.folder.open(key);
	}

	get key(): AssignmentKey {
		return this.folder.readKey();
	}

	receive(handIns: { readonly [path: string]: Uint8Array }): void {
		for (const [name, content] of Object.entries(handIns)) {
			const path = join(this.#path, "hand-ins", name);
			mkdirSync(dirname(path), { recursive: true });
			writeFileSync(path, content);
		}
	}

	async results(): Promise<ClassResults> {
		await this.folder.mark(markOptions);
		const marking = this.folder.load();
		marking.importSheets();
		return marking.results();
	}

	async totals(): Promise<readonly (number | null)[]> {
		return (await this.results()).students.map(({ points }) => points);
	}

	async findAnswer(student: string, question: string): Promise<{ readonly attempt: Attempt; readonly mark: Mark }> {
		const result = (await this.results()).students.find((each) => each.student.name === student);
		const attempt = required(result?.attempts[0], student);
		const mark = attempt.marks.find(({ name }) => name === question);
		return { attempt, mark: required(mark, question) };
	}

	apply(...changes: readonly Change[]): void {
		this.folder.store.write((tables) => changes.map((change) => tables.apply(change)));
	}

	async give(student: string, question: string, fields: MarkFields): Promise<void> {
		const { attempt, mark } = await this.findAnswer(student, question);
		this.apply(editMark(attempt, mark, fields));
	}

	save(): string {
		return this.folder.exchange.createBackup();
	}

	/** @param side the choice in every conflict */
	async plan(file: string, side: Side = "mine"): Promise<PlannedMerge> {
		const markClass = async (markings: readonly ClassMarking[]): Promise<boolean> => {
			for (const marking of markings) await this.folder.mark(markOptions, marking);
			return true;
		};
		const backup = readBackup(file, "backup");
		const unchosen = await this.folder.exchange.plan(backup, { choices: {}, markClass });
		const choices = Object.fromEntries(listConflicts(unchosen.review).map(({ id }) => [id, side]));
		return listConflicts(unchosen.review).length === 0
			? unchosen
			: this.folder.exchange.plan(backup, { choices, markClass });
	}

	async merge(file: string, side?: Side): Promise<MergeReview> {
		const { review, store } = await this.plan(file, side);
		store();
		return review;
	}
}

export const listConflicts = ({ differences }: MergeReview): MergeReview["differences"] =>
	differences.filter(({ later }) => later === null);
