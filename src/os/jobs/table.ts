/**
 * The table of jobs in the shared database. Workers and clients change it with conditional transactions, so that of two
 * conflicting changes only one succeeds.
 */
import type { PlainValue, Task } from "../../core/node-api.ts";
import type { StoreClient } from "../database/store-client.ts";
import type { Operation } from "../store/contract.ts";
import { effectKey, type JobRecord, jobKey, putJob, unchanged, type VersionedJob, versionedJobOf } from "./records.ts";

/** `lost`: another change was first. `unavailable`: it is not known whether the record was changed. */
export type Change =
	{ readonly kind: "made"; readonly current: VersionedJob } | { readonly kind: "lost" | "unavailable" };

export class JobTable {
	readonly #store: StoreClient;
	readonly #fences: boolean;

	/** @param fences false: records are changed even if they have changed since they were read */
	constructor(store: StoreClient, fences = true) {
		this.#store = store;
		this.#fences = fences;
	}

	/** @returns null if there is no such job, undefined if the store does not answer */
	*read(id: string): Task<VersionedJob | null | undefined> {
		const found = yield* this.#store.get(jobKey(id));
		if (!found.ok) return undefined;
		return found.value === null ? null : versionedJobOf(found.value);
	}

	/** The same, without its version. */
	*job(id: string): Task<JobRecord | null | undefined> {
		const current = yield* this.read(id);
		return current?.job ?? (current === null ? null : undefined);
	}

	/** Replaces `current` by `job`, together with the other operations of the change. */
	*change(current: VersionedJob, job: JobRecord, also: readonly Operation[] = []): Task<Change> {
		const result = yield* this.#store.transact({
			when: this.#fences ? [unchanged(current)] : [],
			run: [putJob(job), ...also],
			otherwise: [],
		});
		if (!result.ok) return { kind: "unavailable" };
		return result.value.held ? { kind: "made", current: { job, version: result.value.version } } : { kind: "lost" };
	}

	/** Number of effects of a job; undefined if the store does not answer. */
	*effects(id: string): Task<number | undefined> {
		const found = yield* this.#store.get(effectKey(id));
		return found.ok ? countOf(found.value?.value) : undefined;
	}

	*applyEffect(id: string, count: number): Task<boolean> {
		return (yield* this.#store.put(effectKey(id), count)).ok;
	}
}

function countOf(value: PlainValue | undefined): number {
	return typeof value === "number" ? value : 0;
}
