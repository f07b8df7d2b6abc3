/**
 * Answers the lesson engine's queries by running labs on this thread. A query names a `RunPoint`: lab setup, seed,
 * commands and time. Caches results, and keeps the last runs alive so that the next query can continue one. No result
 * depends on what is cached.
 */

import { LRUCache } from "lru-cache";
import { parseRule } from "../../shared/command/command-rule.ts";
import { QuorateError } from "../../shared/errors.ts";
import { type DecodedEvent, decodeRecord, kindId } from "../../shared/events/event-record.ts";
import { OverrideError } from "../../shared/lab/override-error.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { planIndexOf } from "../../shared/plan/plan-index.ts";
import type { PlanCompiler } from "../../teaching/lesson/parsing/lab-validator.ts";
import {
	formatSelected,
	matchesEvent,
	parseSelected,
	parseSelectionCondition,
} from "../../teaching/lesson/progress/selection.ts";
import {
	canContinueTo,
	type RunPoint,
	type RunValues,
	type Simulated,
	type SimulationQuery,
	type SimulationRequest,
	type SimulationResult,
} from "../../teaching/lesson/progress/simulation.ts";
import { conditionParts } from "../../teaching/lesson/text/expression-syntax.ts";
import { OccurrenceCollector } from "../../teaching/lesson/walkthrough/occurrences.ts";
import { findWalkthrough, parsePatterns } from "../../teaching/lesson/walkthrough/search.ts";
import type { EngineContext } from "../context.ts";
import { messageShapesOf } from "../services/message-shapes.ts";
import { LessonRun } from "./lesson-run.ts";

type QueryOf<Kind extends SimulationQuery["kind"]> = Extract<SimulationQuery, { readonly kind: Kind }>;

const liveRunsMax = 3;
const cacheLimits = { max: 5_000 };
const textCharsMax = 4_000;

interface Snapshot {
	readonly values: RunValues;
	readonly digest: string;
}

/** Repeats the run up to the point, and reports its events of these kinds. */
function replayEvents(
	context: EngineContext,
	plan: Plan,
	point: RunPoint,
	kindIds: ReadonlySet<number>,
	onEvent: (event: DecodedEvent, index: number) => void,
): void {
	const run = new LessonRun(context, plan, point);
	run.kernel.log.observe({
		kindIds,
		onEvent(words, start, index) {
			const event = decodeRecord(words, start);
			if (typeof event !== "string") onEvent(event, index);
		},
	});
	run.advanceTo(point);
}

export class LessonSimulator {
	readonly planOf: PlanCompiler;
	readonly #context: EngineContext;
	readonly #eventsMax: number;
	readonly #results = new LRUCache<string, SimulationResult>(cacheLimits);
	readonly #snapshots = new LRUCache<string, Snapshot>(cacheLimits);
	readonly #selections = new LRUCache<string, readonly string[]>({
		max: 500,
		maxSize: 200_000,
		sizeCalculation: (matches) => matches.length + 1,
	});
	#snapshotTimesUs: readonly number[] = [];
	/** Most recently used first. */
	#liveRuns: readonly LessonRun[] = [];

	/** @param eventsMax a query whose run has more events throws a QuorateError */
	constructor(context: EngineContext, planOf: PlanCompiler, eventsMax = Number.POSITIVE_INFINITY) {
		this.#eventsMax = eventsMax;
		this.#context = context;
		this.planOf = planOf;
	}

	/**
	 * Runs an engine generator to completion, answering each query that it yields.
	 * @param watch expressions that later queries may need; see `SimulationRequest`
	 */
	run<Result>(task: Simulated<Result>, watch: readonly string[]): Result {
		let next = task.next();
		while (next.done !== true) next = task.next(this.answer({ query: next.value, watch }));
		return next.value;
	}

	/**
	 * While `work` runs, every run caches its values as it passes these times, so that asking for them later repeats
	 * nothing.
	 */
	withStops<Result>(snapshotTimesUs: readonly number[], work: () => Result): Result {
		this.#snapshotTimesUs = snapshotTimesUs.toSorted((a, b) => a - b);
		try {
			return work();
		} finally {
			this.#snapshotTimesUs = [];
		}
	}

	/** The digest of all events before the point, in hexadecimal. @throws as `answer` does */
	digestAt(point: RunPoint, watch: readonly string[]): string {
		return (
			this.#snapshots.get(this.#snapshotKey(point))?.digest ??
			this.#withRun(point, { needed: [], watch }, (run) => run.kernel.log.digest())
		);
	}

	/** @throws QuorateError if the point has a lab or a command that is not valid */
	answer({ query, watch }: SimulationRequest): SimulationResult {
		const key = this.#cacheKey(query);
		const result = this.#results.get(key) ?? {
			ok: true,
			atUs: 0,
			text: "",
			values: [],
			...this.#compute(query, watch),
		};
		this.#results.set(key, result);
		return result;
	}

	#compute(query: SimulationQuery, watch: readonly string[]): Partial<SimulationResult> {
		switch (query.kind) {
			case "validate":
				return this.#validate(query);
			case "values":
				return { values: this.#evaluate(query.point, query.expressions, watch) };
			case "goal": {
				const { point, condition, untilUs, endsAtAnswer = false } = query;
				const parts = condition === null ? [] : conditionParts(condition);
				if (untilUs <= point.atUs) {
					const ok = parts.length > 0 && this.#evaluate(point, parts, watch).every((value) => value?.number === 1);
					return { ok, atUs: point.atUs };
				}
				return this.#withRun(point, { needed: parts, watch }, (run) => ({
					ok: run.advanceToGoal(parts, untilUs, { endsAtAnswer }),
					atUs: run.point.atUs,
				}));
			}
			case "event":
				return this.#withRun(query.point, { needed: [], watch }, (run) => {
					run.advanceToEvent(query.waitFor, query.untilUs);
					return { atUs: run.point.atUs };
				});
			case "selection": {
				const plan = this.planOf(query.point.setup);
				const selected = parseSelected(query.selected ?? "", plan);
				const selectedText = selected === null ? "" : formatSelected(selected, plan);
				const key = `${this.#snapshotKey(query.point)} ${query.condition}`;
				const candidates = this.#selections.get(key) ?? this.#matchingSelections(query, watch);
				this.#selections.set(key, candidates);
				const match = candidates.find((text) => query.selected === null || text === selectedText);
				return { ok: match !== undefined, text: match ?? "" };
			}
			case "walkthrough":
				return this.#findWalkthrough(query);
		}
	}

	#validate({ setup, line }: QueryOf<"validate">): Partial<SimulationResult> {
		try {
			const plan = this.planOf(setup);
			if (line !== null) parseRule(line, plan);
			return { atUs: plan.untilUs };
		} catch (error) {
			if (!(error instanceof QuorateError) || error.code === "internal") throw error;
			const rejection = { ok: false, text: error.message.slice(0, textCharsMax) };
			const range = error instanceof OverrideError ? error.range : undefined;
			return range === undefined ? rejection : { ...rejection, range };
		}
	}

	#evaluate(point: RunPoint, needed: readonly string[], watch: readonly string[]): SimulationResult["values"] {
		const cached = this.#snapshots.get(this.#snapshotKey(point))?.values;
		const values =
			cached !== undefined && needed.every((name) => cached.has(name))
				? cached
				: this.#withRun(point, { needed, watch }, (run) => run.readAll());
		return needed.map((name) => values.get(name) ?? null);
	}

	/**
	 * Calls `use` with a run positioned at `point`. Reuses a live run if it can reach the point and observes the `needed`
	 * expressions.
	 */
	#withRun<Result>(
		point: RunPoint,
		{ needed, watch }: { readonly needed: readonly string[]; readonly watch: readonly string[] },
		use: (run: LessonRun) => Result,
	): Result {
		const reusable = this.#liveRuns.find(
			(live) => canContinueTo(live.point, point) && needed.every((name) => live.observes(name)),
		);
		const run =
			reusable ?? new LessonRun(this.#context, this.planOf(point.setup), point, new Set([...needed, ...watch]));
		run.eventsMax = this.#eventsMax;
		// A run that throws must not be used again.
		this.#liveRuns = this.#liveRuns.filter((live) => live !== run);
		const takeSnapshot = (): void =>
			void this.#snapshots.set(this.#snapshotKey(run.point), {
				values: run.readAll(),
				digest: run.kernel.log.digest(),
			});
		for (const atUs of this.#snapshotTimesUs) {
			if (atUs <= run.point.atUs || atUs >= point.atUs) continue;
			run.advanceTo({ ...point, atUs });
			takeSnapshot();
		}
		run.advanceTo(point);
		takeSnapshot();
		const result = use(run);
		if (run.point.atUs > point.atUs) takeSnapshot();
		this.#liveRuns = [run, ...this.#liveRuns].slice(0, liveRunsMax);
		return result;
	}

	#findWalkthrough({ point, block }: QueryOf<"walkthrough">): Partial<SimulationResult> {
		const plan = this.planOf(point.setup);
		const patterns = parsePatterns(block, plan);
		if (typeof patterns === "string") return { ok: false, text: patterns };
		const collector = new OccurrenceCollector(plan, {
			selectors: patterns.map(({ selector }) => selector),
			hiddenNodes: new Set(block.hide.flatMap((pattern) => planIndexOf(plan).nodesMatching(pattern))),
			afterUs: block.afterUs,
			shapes: messageShapesOf(this.#context.services, plan),
		});
		replayEvents(this.#context, plan, point, collector.kindIds, (event, index) => collector.add(event, index));
		const { occurrences, namesByKind } = collector;
		const found = findWalkthrough({ plan, patterns, occurrences, namesByKind, afterUs: block.afterUs });
		return typeof found === "string" ? { ok: false, text: found } : { walkthrough: found };
	}

	/** All nodes, links or events that match the condition of a `select` block, as selection texts. */
	#matchingSelections({ point, condition }: QueryOf<"selection">, watch: readonly string[]): readonly string[] {
		const plan = this.planOf(point.setup);
		const criteria = parseSelectionCondition(condition, plan);
		if (criteria.kind === "link") return [formatSelected(criteria, plan)];
		if (criteria.kind !== "event") {
			const faultValues =
				criteria.kind === "node"
					? null
					: this.#evaluate(
							point,
							criteria.nodes.map((node) => `hiddenFault of ${plan.nodes[node]?.name} >= 0s`),
							watch,
						);
			return criteria.nodes
				.filter((_, index) => faultValues === null || faultValues[index]?.number === 1)
				.map((node) => formatSelected({ kind: "node", node }, plan));
		}
		const matches: string[] = [];
		const kindIds = new Set([kindId(criteria.subject.kind === "count" ? criteria.subject.event : "factStated")]);
		replayEvents(this.#context, plan, point, kindIds, (event, index) => {
			if (matchesEvent(criteria, event)) matches.push(formatSelected({ kind: "event", index }, plan));
		});
		return matches;
	}

	/** Hashed, because a point can contain the text of its lab. */
	#cacheKey(value: unknown): string {
		return this.#context.sha256Hex(JSON.stringify(value));
	}

	/** Commands that have not taken effect do not change the values at a point. */
	#snapshotKey({ setup, seed, commands, atUs }: RunPoint): string {
		return this.#cacheKey([setup, seed, atUs, commands.filter((command) => command.atUs < atUs)]);
	}
}
