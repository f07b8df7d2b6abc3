/** A headless run that is advanced from point to point, and evaluates expressions. All nodes run on this thread. */
import { ValueFold } from "../../core/checks/value-fold.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel } from "../../core/kernel.ts";
import { registry } from "../../os/registry.ts";
import { parseValueExpression } from "../../shared/check/value-expression.ts";
import type { BlockOf } from "../../shared/lesson/lesson.ts";
import type { RunPoint, RunValue } from "../../shared/lesson/simulation.ts";
import type { Plan } from "../../shared/plan.ts";
import { GrammarError } from "../../shared/scanner.ts";
import { usMax } from "../../shared/units.ts";
import { sha256 } from "../session-store/seal.ts";
import { eventWatch } from "../simulation/breakpoints.ts";

/** Goals are tested at this interval of simulation time, but at most `pollsPerLab` times in a lab's duration. */
const pollUsMin = 100_000;
const pollsPerLab = 10_000;

export class LessonRun {
	readonly kernel: Kernel;
	/** Null for an expression that belongs to another lab of the lesson. */
	readonly #readers = new Map<string, ((atUs: number) => RunValue) | null>();
	#point: RunPoint;

	constructor(plan: Plan, { setup, seed }: RunPoint, expressions: Iterable<string> = []) {
		this.kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry), sha256 });
		this.#point = { setup, seed, commands: [], atUs: 0 };
		const endless: Plan = { ...plan, untilUs: usMax, labUntilUs: plan.labUntilUs ?? plan.untilUs };
		for (const expression of expressions) this.#readers.set(expression, this.#observe(expression, endless));
	}

	#observe(expression: string, endless: Plan): ((atUs: number) => RunValue) | null {
		const { plan, log } = this.kernel;
		try {
			const value = parseValueExpression(expression, plan);
			const fold = new ValueFold(value, plan, registry);
			log.observe(fold);
			if (value.subject.kind !== "invariant") return (atUs) => fold.read(atUs);
			// Reading an invariant at the lab's end concludes it for good, but a task may continue past that time.
			const ongoing = new ValueFold(value, endless, registry);
			log.observe(ongoing);
			return (atUs) => (atUs === plan.untilUs ? fold : ongoing).read(atUs);
		} catch (error) {
			if (error instanceof GrammarError) return null;
			throw error;
		}
	}

	get point(): RunPoint {
		return this.#point;
	}

	observes(expression: string): boolean {
		return this.#readers.has(expression);
	}

	readAll(): ReadonlyMap<string, RunValue | null> {
		return new Map([...this.#readers].map(([expression, read]) => [expression, read?.(this.#point.atUs) ?? null]));
	}

	/** @param target a point that this run leads to @throws GrammarError `command-invalid` */
	advanceTo(target: RunPoint): void {
		for (const { line, atUs } of target.commands.slice(this.#point.commands.length)) this.kernel.command(line, atUs);
		this.#point = { ...this.#point, commands: target.commands };
		this.#advance(target.atUs);
	}

	advanceToEvent({ event, node }: NonNullable<BlockOf<"run">["waitFor"]>, untilUs: number): void {
		const breakpoint = { kind: "event", event, ...(node === null ? {} : { node }) } as const;
		const unobserve = this.kernel.log.observe(eventWatch(this.kernel.plan, breakpoint, () => this.kernel.requestStop()));
		this.#advance(untilUs);
		unobserve();
		// The kernel may stop within a microsecond, directly after a command. A point can only describe a complete one.
		this.#advance(Math.min(untilUs, this.#point.atUs + 1));
	}

	/** @returns whether all conditions became true at once */
	advanceToGoal(conditions: readonly string[], untilUs: number): boolean {
		const labEndUs = this.kernel.plan.untilUs;
		const pollUs = Math.max(pollUsMin, Math.ceil(labEndUs / pollsPerLab));
		for (;;) {
			const { atUs } = this.#point;
			if (conditions.every((condition) => this.#readers.get(condition)?.(atUs).number === 1)) return true;
			if (atUs >= untilUs) return false;
			this.#advance(Math.min(untilUs, atUs + pollUs, atUs < labEndUs ? labEndUs : usMax));
		}
	}

	#advance(untilUs: number): void {
		if (untilUs <= this.#point.atUs) return;
		this.kernel.advance({ untilUs });
		this.#point = { ...this.#point, atUs: this.kernel.nowUs };
	}
}
