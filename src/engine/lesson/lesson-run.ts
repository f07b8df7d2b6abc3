/**
 * A headless simulation that evaluates a lesson's expressions. Its position is a `RunPoint`: the lab setup, seed,
 * commands and time, which together determine the state. It only moves forward. All nodes run on the calling thread.
 */

import { ValueFold } from "../../core/checks/value-fold.ts";
import { Kernel } from "../../core/kernel.ts";
import { parseValueExpression } from "../../shared/check/value-expression.ts";
import { canonicalLine } from "../../shared/command/command-grammar.ts";
import { rejectSkip } from "../../shared/command/descriptors/skip.ts";
import { QuorateError } from "../../shared/errors.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { GrammarError } from "../../shared/text/scanner.ts";
import { usMax } from "../../shared/units.ts";
import type { EventBreakpoint } from "../../teaching/lesson/lesson.ts";
import { hiddenNodeExpression, parseHiddenFaultCandidates } from "../../teaching/lesson/progress/selection.ts";
import type { RunPoint, RunValue } from "../../teaching/lesson/progress/simulation.ts";
import { directoryExpression, fileWord, isPathExpression } from "../../teaching/lesson/text/file-word.ts";
import type { EngineContext, ServiceTables } from "../context.ts";
import { eventWatch } from "../run/event-watch.ts";
import { inlineExecutor, windowsPerSlice } from "../run/headless-run.ts";
import { watchForFinalFailure } from "./final-failure.ts";
import { OpenAsks } from "./open-asks.ts";

/**
 * `advanceToGoal` polls its conditions at this interval of simulation time, or less often if the lab would need over
 * `pollsPerLabMax` polls.
 */
const pollIntervalUsMin = 100_000;
const pollsPerLabMax = 10_000;

export class LessonRun {
	readonly kernel: Kernel;
	readonly #services: ServiceTables;
	/**
	 * One evaluator per expression; null if the expression is invalid in this lab because it belongs to another lab of
	 * the lesson.
	 */
	readonly #evaluators = new Map<string, ((atUs: number) => RunValue) | null>();
	readonly #openAsks = new OpenAsks();
	#point: RunPoint;
	/** Advancing past this many events throws a QuorateError. */
	eventsMax = Number.POSITIVE_INFINITY;

	constructor(context: EngineContext, plan: Plan, { setup, seed }: RunPoint, expressions: Iterable<string> = []) {
		this.#services = context.services;
		this.kernel = new Kernel({ plan, seed, executor: inlineExecutor(context), sha256: context.sha256 });
		this.#point = { setup, seed, commands: [], atUs: 0 };
		this.kernel.log.observe(this.#openAsks);
		const unboundedPlan: Plan = { ...plan, untilUs: usMax, labUntilUs: plan.labUntilUs ?? plan.untilUs };
		for (const expression of expressions)
			this.#evaluators.set(expression, this.#createEvaluator(expression, unboundedPlan));
	}

	/**
	 * Subscribes the expression to the event log and returns its evaluator. A `ValueFold` computes a value incrementally
	 * from events.
	 */
	#createEvaluator(expression: string, unboundedPlan: Plan): ((atUs: number) => RunValue) | null {
		const { plan, log } = this.kernel;
		try {
			if (expression === hiddenNodeExpression) return this.#createHiddenNodeEvaluator(unboundedPlan);
			const parsed = parseValueExpression(expression, plan);
			const fold = new ValueFold(parsed, plan, this.#services.registry);
			log.observe(fold);
			const staysFalse = watchForFinalFailure(this.#services, parsed, unboundedPlan, log);
			const isStateValue = parsed.comparison === null && ["nodes", "latest"].includes(parsed.subject.kind);
			const read = (source: ValueFold, atUs: number): RunValue => {
				const value = source.read(atUs);
				if (isStateValue) return { ...value, text: source.readInPeriod(atUs).text, currentText: value.text };
				return value.number === 0 && staysFalse(atUs) ? { ...value, staysFalse: true } : value;
			};
			if (isPathExpression(expression)) return this.#withFileWord((atUs) => read(fold, atUs), unboundedPlan);
			if (parsed.subject.kind !== "invariant") return (atUs) => read(fold, atUs);
			// Evaluating an invariant at the lab's end time finalises its result. A lesson task may run past that time, so
			// all other times use a second fold whose plan has no end.
			const unboundedFold = new ValueFold(parsed, unboundedPlan, this.#services.registry);
			log.observe(unboundedFold);
			return (atUs) => read(atUs === plan.untilUs ? fold : unboundedFold, atUs);
		} catch (error) {
			if (error instanceof GrammarError) return null;
			throw error;
		}
	}

	#withFileWord(readPath: (atUs: number) => RunValue, unboundedPlan: Plan): (atUs: number) => RunValue {
		const readDirectory = this.#createEvaluator(directoryExpression, unboundedPlan);
		return (atUs) => {
			const value = readPath(atUs);
			return { ...value, word: fileWord({ path: value.text, directory: readDirectory?.(atUs).text ?? "" }) };
		};
	}

	/** The text is empty until the fault has happened. @throws GrammarError if the run has no hidden fault */
	#createHiddenNodeEvaluator(unboundedPlan: Plan): (atUs: number) => RunValue {
		const { plan } = this.kernel;
		const candidates = parseHiddenFaultCandidates("", plan).map((node) => {
			const name = plan.nodes[node]?.name ?? "";
			return { name, readTime: this.#createEvaluator(`hiddenFault of ${name}`, unboundedPlan) };
		});
		return (atUs) => {
			const hit = candidates.filter(({ readTime }) => typeof readTime?.(atUs).number === "number");
			return { text: hit.map(({ name }) => name).join(", "), number: null };
		};
	}

	get point(): RunPoint {
		return this.#point;
	}

	observes(expression: string): boolean {
		return this.#evaluators.has(expression);
	}

	/** The value of every observed expression at the current point. */
	readAll(): ReadonlyMap<string, RunValue | null> {
		return new Map(
			[...this.#evaluators].map(([expression, evaluate]) => [expression, evaluate?.(this.#point.atUs) ?? null]),
		);
	}

	/**
	 * @param target a later point of this run: same setup and seed, and its commands extend the current ones
	 * @throws GrammarError `command-invalid`
	 */
	advanceTo(target: RunPoint): void {
		for (const { line, atUs } of target.commands.slice(this.#point.commands.length)) {
			rejectSkip(canonicalLine(line, this.kernel.plan));
			this.kernel.command(line, atUs);
		}
		this.#point = { ...this.#point, commands: target.commands };
		this.#advance(target.atUs);
	}

	/** Advances until just after the first matching event, or to `untilUs`. */
	advanceToEvent({ event, node }: EventBreakpoint, untilUs: number): void {
		const breakpoint = { event, ...(node === null ? {} : { node }) };
		const unobserve = this.kernel.log.observe(
			eventWatch(this.kernel.plan, breakpoint, () => this.kernel.requestStop()),
		);
		this.#advance(untilUs);
		unobserve();
		// The kernel may stop mid-tick (a tick is 1 µs), right after a command. A `RunPoint` cannot describe a partial
		// tick, so finish the tick.
		this.#advance(Math.min(untilUs, this.#point.atUs + 1));
	}

	/**
	 * Advances until all conditions are true at the same time, or to `untilUs`. With `endsAtAnswer`, it also stops once
	 * every `ask` has its answer.
	 * @returns whether the conditions were met; false if there are none
	 */
	advanceToGoal(conditions: readonly string[], untilUs: number, { endsAtAnswer = false } = {}): boolean {
		const startUs = this.#point.atUs;
		const labEndUs = this.kernel.plan.untilUs;
		const pollIntervalUs = Math.max(pollIntervalUsMin, Math.ceil(labEndUs / pollsPerLabMax));
		for (;;) {
			const { atUs } = this.#point;
			const isMet = (condition: string): boolean => this.#evaluators.get(condition)?.(atUs).number === 1;
			if (conditions.length > 0 && conditions.every(isMet)) return true;
			// At the start, the latest command has not taken effect yet.
			if (atUs >= untilUs || (endsAtAnswer && atUs > startUs && this.#openAsks.isEmpty)) return false;
			this.#advance(Math.min(untilUs, atUs + pollIntervalUs, atUs < labEndUs ? labEndUs : usMax));
		}
	}

	#advance(untilUs: number): void {
		if (untilUs <= this.#point.atUs) return;
		while (this.kernel.advance({ untilUs, windowsMax: windowsPerSlice }) === "windows")
			if (this.kernel.log.eventCount > this.eventsMax) throw new QuorateError("usage", "The run has too many events");
		this.#point = { ...this.#point, atUs: this.kernel.nowUs };
	}
}
