/**
 * The current learner of this window, and a cached list of all learners. The library's progress database is the source
 * of truth.
 */

import type { CallReply, CallRequest } from "../../../../contract/calls.ts";
import type { LabClient } from "../../../../contract/client.ts";
import { knownNames, ownerIdOf } from "../../../../contract/learner-names.ts";
import type { LearnerView, LessonProgress, LogKey, UnreadableFile } from "../../../../contract/progress-calls.ts";
import { normaliseNames } from "../../../../contract/progress-calls.ts";
import { assert, required } from "../../../../shared/errors.ts";
import { SerialQueue } from "../../../../shared/serial-queue.ts";
import type { Student } from "../../../../teaching/assignment/student.ts";
import type { ActionLog, LessonLogStore } from "../../../../teaching/lesson/progress/action-log.ts";
import { randomHex } from "../../../state/random-hex.ts";
import { learnerKey, readStored, writeStored } from "../../../state/session-storage.ts";
import { Store } from "../../../state/store.ts";
import { uploadParts } from "../../../state/upload.ts";

export type Learner = LearnerView;
export type AssignedWork = Learner["works"][number];

export interface LearnerState {
	/** Most recently saved first. */
	readonly all: readonly Learner[];
	readonly current: Learner | null;
	/** After `restrictTo`, the library's other learners, who are then not in `all`. */
	readonly others: readonly Learner[];
	readonly unreadable: readonly UnreadableFile[];
}

/** Where a learner's work comes from: a file, a hand-in among the library's sessions, or an archive that the host has opened. */
export type WorkSource = File | { readonly session: string } | { readonly ticket: string };

const rememberedId = {
	get: (): string | null => readStored(learnerKey),
	set: (id: string | null): void => writeStored(learnerKey, id),
};

export interface LearnersDependencies {
	readonly client: LabClient;
	/** Receives the errors of the methods that do not throw. */
	readonly fail: (error: unknown) => void;
	readonly remembered?: { get(): string | null; set(id: string | null): void };
}

export class Learners {
	readonly store = new Store<LearnerState>({ all: [], current: null, others: [], unreadable: [] });
	readonly #client: LabClient;
	readonly #fail: (error: unknown) => void;
	readonly #remembered: NonNullable<LearnersDependencies["remembered"]>;
	/** New learners that are not in the database yet. Each write retries creating them, for example after a full disk. */
	readonly #unsaved = new Map<string, Learner>();
	/** Calls run in order, so an older reply never replaces a newer one. */
	readonly #queue = new SerialQueue();
	#onlyId: string | null = null;
	#onWrite = (): void => {};
	#owner: string | null = null;
	#onOwnerChange = (_previous: string | null): void => {};

	constructor({ client, fail, remembered = rememberedId }: LearnersDependencies) {
		this.#client = client;
		this.#fail = fail;
		this.#remembered = remembered;
		this.store.subscribe(() => {
			const previous = this.#owner;
			this.#owner = ownerIdOf(this.current);
			if (this.#owner === previous) return;
			this.#announceOwner();
			this.#onOwnerChange(previous);
		});
	}

	/** The id under which the window's sessions are kept; null while they are shared. */
	get owner(): string | null {
		return this.#owner;
	}

	/** Sets the listener. The lab service already answers its calls for the new owner. */
	onOwnerChange(listener: (previous: string | null) => void): void {
		this.#onOwnerChange = listener;
	}

	/** Not queued: the service handles calls in order, so every later call of the window has this owner. */
	#announceOwner(): void {
		this.#client.call("progress.selectOwner", { owner: this.#owner }).catch(this.#fail);
	}

	get current(): Learner | null {
		return this.store.get().current;
	}

	/** Refreshes the list, which other tabs and processes change too. @throws QuorateError */
	load(): Promise<void> {
		return this.#queue.add(async () => {
			const { learners, unreadable } = await this.#client.call("progress.list", {});
			const others = learners.filter(({ id }) => id !== (this.#onlyId ?? id));
			const all = [...this.#unsaved.values(), ...learners.filter((learner) => !others.includes(learner))];
			const id = this.#onlyId ?? this.current?.id ?? this.#remembered.get();
			const previous = this.#owner;
			this.store.set({ all, others, unreadable, current: all.find((learner) => learner.id === id) ?? null });
			// Another window may have removed and restored this learner, which makes the service forget them.
			if (previous !== null && this.#owner === previous) this.#announceOwner();
		});
	}

	/** Whether a learning platform has said who is working. */
	get isRestricted(): boolean {
		return this.#onlyId !== null;
	}

	/** Makes this learner current for good. @throws QuorateError */
	restrictTo(id: string): Promise<void> {
		this.#onlyId = id;
		return this.load();
	}

	/** Sets the listener that is called after this window has changed stored work. */
	onWrite(listener: () => void): void {
		this.#onWrite = listener;
	}

	/** Adds the work of one of the `others` to the current learner's. @throws QuorateError */
	async adopt(from: string): Promise<Learner> {
		const { id } = required(this.current, "the current learner");
		const { learner } = await this.#write(id, () => this.#client.call("progress.adopt", { learner: id, from }));
		await this.load();
		return learner;
	}

	/**
	 * Creates a learner, even if the names are known. The learner becomes current at once and is saved in the background.
	 */
	begin(people: readonly string[]): Learner {
		const learner = this.#add(people);
		this.#queue.add(() => this.#ensureSaved(learner.id)).catch(this.#fail);
		return learner;
	}

	/**
	 * Continues the latest anonymous learner, or creates one. A learner who has entered a name for an assignment is not
	 * anonymous, so that nobody continues that assignment by accident.
	 */
	continueAnonymously(): Learner {
		const anonymous = this.store.get().all.find((learner) => knownNames(learner).length === 0);
		if (anonymous === undefined) return this.begin([]);
		this.choose(anonymous.id);
		return anonymous;
	}

	choose(id: string | null): void {
		if (this.isRestricted) return;
		this.#remembered.set(id);
		this.store.set({ current: this.store.get().all.find((learner) => learner.id === id) ?? null });
	}

	async rename(people: readonly string[]): Promise<void> {
		const { id } = this.current ?? this.#add(people);
		await this.#write(id, () =>
			this.#client.call("progress.rename", { learner: id, people: normaliseNames(people) }),
		).catch(this.#fail);
	}

	/** @returns null if the current learner has not begun this practice lesson */
	progressOf(lesson: string): LessonProgress | null {
		return this.current?.lessons.find((progress) => progress.lesson === lesson) ?? null;
	}

	/**
	 * A new writer, bound to the current learner (an anonymous one if there is none) and to the assignment's active work.
	 */
	logStore({ lesson, assignment }: { readonly lesson: string; readonly assignment: string | null }): LessonLogStore {
		const work = assignment === null ? null : this.assignedWork(assignment)?.work;
		assert(work !== undefined, "an assignment must be started before its lessons are opened");
		const key: LogKey = { learner: (this.current ?? this.#add([])).id, work, lesson };
		const writer = randomHex(8);
		return {
			append: async (actions) => {
				if (actions.length === 0) return this.readLog(key);
				return (await this.#write(key.learner, () => this.#client.call("progress.append", { ...key, writer, actions })))
					.log;
			},
			syncCode: (request) => this.#queue.add(() => this.#client.call("progress.syncCode", { ...key, ...request })),
		};
	}

	/** @throws QuorateError */
	async readLog(key: LogKey): Promise<ActionLog> {
		return (await this.#queue.add(() => this.#client.call("progress.read", key))).log;
	}

	/** @returns null if the current learner has not begun the assignment */
	assignedWork(assignment: string): AssignedWork | null {
		return this.current?.works.find((work) => work.assignment === assignment && work.isActive) ?? null;
	}

	/** Begins the assignment for the current learner, or continues their work under this name or number. */
	async beginAssignedWork(assignment: string, student: Student): Promise<void> {
		const { id } = this.current ?? this.#add(student.name.split(","));
		await this.#write(id, () => this.#client.call("progress.selectWork", { learner: id, assignment, student })).catch(
			this.#fail,
		);
	}

	/** Makes the assignment ask for a name again. The logs stay, because another tab may be writing them. */
	async dropAssignedWork(assignment: string): Promise<void> {
		const id = this.current?.id;
		if (id !== undefined)
			await this.#write(id, () =>
				this.#client.call("progress.selectWork", { learner: id, assignment, student: null }),
			).catch(this.#fail);
	}

	/** Remembers that a hand-in was saved, and which work it contains. */
	async recordHandIn(request: CallRequest<"progress.recordHandIn">): Promise<void> {
		await this.#write(request.learner, () => this.#client.call("progress.recordHandIn", request)).catch(this.#fail);
	}

	/** Deletes the current learner's practice logs. Names and assignments stay. */
	async reset(): Promise<void> {
		const id = this.current?.id;
		if (id !== undefined)
			await this.#write(id, () => this.#client.call("progress.reset", { learner: id })).catch(this.#fail);
	}

	/** @param stamp of the archive that must have all the work @throws QuorateError */
	remove(id: string, stamp?: string): Promise<void> {
		return this.#queue.add(async () => {
			await this.#client.call("progress.remove", { learner: id, ...(stamp !== undefined && { stamp }) });
			this.#unsaved.delete(id);
			const { all, others } = this.store.get();
			const isRetained = (learner: Learner): boolean => learner.id !== id;
			this.store.set({ all: all.filter(isRetained), others: others.filter(isRetained) });
			if (this.current?.id === id) this.choose(null);
		});
	}

	/** @returns the ticket of a progress file that includes all earlier appends @throws QuorateError */
	async exportFile({ id }: Learner, name: string): Promise<string> {
		await this.#queue.add(() => this.#ensureSaved(id));
		return (await this.#client.call("progress.export", { learner: id, name })).ticket;
	}

	/** Like `exportFile`, with the learner's sessions, labs and drafts. @throws QuorateError */
	async archive({ id }: Learner, name: string): Promise<CallReply<"progress.archive">> {
		await this.#queue.add(() => this.#ensureSaved(id));
		return this.#client.call("progress.archive", { learner: id, name });
	}

	/**
	 * Merges an archive, a progress file or a hand-in into the library, and makes its learner current unless
	 * `isRestricted`.
	 * @throws QuorateError
	 */
	async importFile(source: WorkSource): Promise<CallReply<"progress.import">> {
		await this.#queue.settled;
		const reply = await this.#import(source, this.current?.id ?? null);
		this.#onWrite();
		await this.load();
		this.choose(reply.learner.id);
		return reply;
	}

	#import(source: WorkSource, current: string | null): Promise<CallReply<"progress.import">> {
		if ("session" in source) return this.#client.call("progress.restoreHandIn", { ...source, current });
		if ("ticket" in source) return this.#client.call("progress.importArchive", { ...source, current });
		return uploadParts(this.#client, source, (upload) => this.#client.call("progress.import", { upload, current }));
	}

	#add(people: readonly string[]): Learner {
		const learner: Learner = {
			id: randomHex(16),
			people: normaliseNames(people),
			lesson: null,
			savedMs: Date.now(),
			lessons: [],
			works: [],
		};
		this.#unsaved.set(learner.id, learner);
		this.#cache(learner);
		this.choose(learner.id);
		return learner;
	}

	async #ensureSaved(id: string): Promise<void> {
		const unsaved = this.#unsaved.get(id);
		if (unsaved === undefined) return;
		await this.#client.call("progress.create", { learner: id, people: unsaved.people });
		this.#unsaved.delete(id);
	}

	#write<Reply extends { readonly learner: Learner }>(id: string, call: () => Promise<Reply>): Promise<Reply> {
		return this.#queue.add(async () => {
			await this.#ensureSaved(id);
			const reply = await call();
			this.#cache(reply.learner);
			this.#onWrite();
			return reply;
		});
	}

	#cache(learner: Learner): void {
		const { all, current } = this.store.get();
		this.store.set({
			all: [learner, ...all.filter(({ id }) => id !== learner.id)],
			current: current?.id === learner.id ? learner : current,
		});
	}
}
