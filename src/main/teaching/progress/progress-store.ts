/** The short operations on a library's progress, one transaction each. Runs on a progress thread. */
import { randomBytes } from "node:crypto";
import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import type { LearnerView, LogKey } from "../../../contract/progress-calls.ts";
import type { Database } from "../../database/database.ts";
import { deleteFormat1File } from "./format-1-folder.ts";
import { listHandIns, putHandIn } from "./hand-in-table.ts";
import {
	activateWork,
	deleteLearner,
	deletePracticeLogs,
	findLearner,
	findWork,
	getLearner,
	learnerRemovedError,
	listLearners,
	putLearner,
	putWork,
	readEntries,
	updateLog,
} from "./learner-tables.ts";
import { appendActions, wallMsMax } from "./log-entries.ts";
import { ProgressDatabase } from "./progress-database.ts";

export class ProgressStore {
	readonly #folder: string;
	readonly #database: ProgressDatabase;
	readonly #nowMs: () => number;

	constructor(libraryFolder: string, nowMs: () => number = Date.now) {
		this.#folder = libraryFolder;
		this.#database = new ProgressDatabase(libraryFolder);
		this.#nowMs = nowMs;
	}

	list(): readonly LearnerView[] {
		return this.#database.read(listLearners) ?? [];
	}

	create({ learner: id, people }: CallRequest<"progress.create">): CallReply<"progress.create"> {
		return this.#database.write((database) => ({
			learner: findLearner(database, id) ?? this.#save(database, { id, people, lesson: null, savedMs: 0 }),
		}));
	}

	rename({ learner, people }: CallRequest<"progress.rename">): CallReply<"progress.rename"> {
		return this.#database.write((database) => ({
			learner: this.#save(database, { ...getLearner(database, learner), people }),
		}));
	}

	reset({ learner }: CallRequest<"progress.reset">): CallReply<"progress.reset"> {
		return this.#database.write((database) => {
			deletePracticeLogs(database, learner);
			return { learner: this.#save(database, { ...getLearner(database, learner), lesson: null }) };
		});
	}

	/** Also deletes the learner's format 1 file, because the student is promised that no names or answers remain. */
	remove({ learner }: CallRequest<"progress.remove">): void {
		this.#database.write((database) => {
			deleteLearner(database, learner);
			deleteFormat1File(this.#folder, learner);
		});
		this.#database.vacuum();
	}

	/**
	 * Whether a link without an id is this learner's. Names repeat across a classroom, but a session is attached as soon
	 * as it exists, so it belongs to whoever attached its name next.
	 */
	hasAttached({
		learner,
		session,
		createdMs,
	}: {
		readonly learner: string;
		readonly session: string;
		readonly createdMs: number;
	}): boolean {
		const sql = `WITH links AS (
				SELECT learner, at_ms FROM entries JOIN logs ON log = id WHERE action = ? AND at_ms >= ?
			) SELECT 1 FROM links WHERE learner = ? AND at_ms = (SELECT min(at_ms) FROM links)`;
		const action = JSON.stringify({ kind: "attach", session });
		return this.#database.read((database) => database.prepare(sql).get(action, createdMs, learner)) !== undefined;
	}

	selectWork({ learner, assignment, student }: CallRequest<"progress.selectWork">): CallReply<"progress.selectWork"> {
		return this.#database.write((database) => {
			const before = getLearner(database, learner);
			let work: string | null = null;
			if (student !== null) {
				work = findWork(before, assignment, student)?.work ?? randomBytes(8).toString("hex");
				putWork(database, learner, { work, assignment, student });
			}
			activateWork(database, learner, { assignment, work });
			return { learner: this.#save(database, before) };
		});
	}

	read(key: LogKey): CallReply<"progress.read"> {
		return { log: this.#database.read((database) => readEntries(database, key))?.map(({ action }) => action) ?? [] };
	}

	append({ writer, actions, ...key }: CallRequest<"progress.append">): CallReply<"progress.append"> {
		return this.#database.write((database) => {
			const before = getLearner(database, key.learner);
			if (key.work !== null) {
				const work = before.works.find(({ work }) => work === key.work);
				if (work === undefined) throw learnerRemovedError();
				// Another tab may have deactivated it; the hand-in must show the work that is being answered.
				activateWork(database, key.learner, work);
			}
			const entries = updateLog(database, key, (stored) =>
				appendActions(stored, actions, { writer, nowMs: this.#nowMs() }),
			);
			const learner = this.#save(database, { ...before, lesson: key.work === null ? key.lesson : before.lesson });
			return { learner, log: entries.map(({ action }) => action) };
		});
	}

	recordHandIn({ learner, work, digest }: CallRequest<"progress.recordHandIn">): CallReply<"progress.recordHandIn"> {
		return this.#database.write((database) => {
			const before = getLearner(database, learner);
			if (!before.works.some((known) => known.work === work)) throw learnerRemovedError();
			putHandIn(database, learner, { work, digest, savedMs: this.#nowMs() });
			return { learner: this.#save(database, before) };
		});
	}

	listHandIns({ learner }: CallRequest<"progress.listHandIns">): CallReply<"progress.listHandIns"> {
		return { handIns: this.#database.read((database) => listHandIns(database, learner)) ?? [] };
	}

	/** `savedMs` never decreases, because it decides which copy's names win a merge. */
	#save(database: Database, learner: Omit<LearnerView, "lessons" | "works">): LearnerView {
		putLearner(database, { ...learner, savedMs: Math.min(Math.max(this.#nowMs(), learner.savedMs + 1), wallMsMax) });
		return getLearner(database, learner.id);
	}
}
