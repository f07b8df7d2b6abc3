/**
 * Executes the lesson engine's computations in the renderer. Each is a generator that yields simulation queries; this
 * class sends them to the lab service (the simulation backend) and caches the results.
 */
import { LRUCache } from "lru-cache";
import type { LabClient } from "../../../../contract/client.ts";
import type { Lesson } from "../../../../teaching/lesson/lesson.ts";
import type { Simulated, SimulationResult } from "../../../../teaching/lesson/progress/simulation.ts";
import { expressionsInLesson } from "../../../../teaching/lesson/text/expressions.ts";

export class SimulationClient {
	readonly #client: LabClient;
	/**
	 * Every value expression that the lesson may query. Sent with each query, so that the service can track them all in
	 * one run.
	 */
	readonly #watchedExpressions: readonly string[];
	readonly #cache = new LRUCache<string, SimulationResult>({ max: 2_000 });

	constructor(client: LabClient, lesson: Lesson) {
		this.#client = client;
		this.#watchedExpressions = expressionsInLesson(lesson);
	}

	/**
	 * Drives the generator to completion and returns its result.
	 * @throws QuorateError if the lab service rejects a query
	 */
	async run<Result>(computation: Simulated<Result>): Promise<Result> {
		let iteration = computation.next();
		while (iteration.done !== true) {
			const cacheKey = JSON.stringify(iteration.value);
			const result =
				this.#cache.get(cacheKey) ??
				(await this.#client.call("lessons.simulate", { query: iteration.value, watch: this.#watchedExpressions }));
			this.#cache.set(cacheKey, result);
			iteration = computation.next(result);
		}
		return iteration.value;
	}
}
