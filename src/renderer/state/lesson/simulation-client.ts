/** Drives engine functions in the page: their queries go to the lab service, and the results are cached. */
import { LRUCache } from "lru-cache";
import type { LabClient } from "../../../shared/contract/client.ts";
import { expressionsInLesson } from "../../../shared/lesson/expressions.ts";
import type { Lesson } from "../../../shared/lesson/lesson.ts";
import type { Simulated, SimulationResult } from "../../../shared/lesson/simulation.ts";

export class SimulationClient {
	readonly #client: LabClient;
	readonly #watch: readonly string[];
	readonly #cache = new LRUCache<string, SimulationResult>({ max: 2_000 });

	constructor(client: LabClient, lesson: Lesson) {
		this.#client = client;
		this.#watch = expressionsInLesson(lesson);
	}

	/** @throws QuorateError if the lab service rejects a query */
	async run<Result>(task: Simulated<Result>): Promise<Result> {
		let next = task.next();
		while (next.done !== true) {
			const key = JSON.stringify(next.value);
			const result = this.#cache.get(key) ?? (await this.#client.call("lessons.simulate", { query: next.value, watch: this.#watch }));
			this.#cache.set(key, result);
			next = task.next(result);
		}
		return next.value;
	}
}
