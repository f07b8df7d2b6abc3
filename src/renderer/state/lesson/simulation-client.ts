/**
 * Runs the lesson engine's generator functions in the page: sends the queries that they yield to the lab service, and caches the
 * results.
 */
import { LRUCache } from "lru-cache";
import type { LabClient } from "../../../shared/contract/client.ts";
import { expressionsInLesson } from "../../../shared/lesson/expressions.ts";
import type { Lesson } from "../../../shared/lesson/lesson.ts";
import type { Simulated, SimulationResult } from "../../../shared/lesson/simulation.ts";

export class SimulationClient {
	readonly #client: LabClient;
	readonly #watchedExpressions: readonly string[];
	readonly #cache = new LRUCache<string, SimulationResult>({ max: 2_000 });

	constructor(client: LabClient, lesson: Lesson) {
		this.#client = client;
		this.#watchedExpressions = expressionsInLesson(lesson);
	}

	/** @throws QuorateError if the lab service rejects a query */
	async run<Result>(task: Simulated<Result>): Promise<Result> {
		let next = task.next();
		while (next.done !== true) {
			const key = JSON.stringify(next.value);
			const result = this.#cache.get(key) ?? (await this.#client.call("lessons.simulate", { query: next.value, watch: this.#watchedExpressions }));
			this.#cache.set(key, result);
			next = task.next(result);
		}
		return next.value;
	}
}
