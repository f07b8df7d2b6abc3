/** A user who gives commands in a lab's free play, and reads what Try this offers. */
import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { roleResolver } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import { ExperimentProgress, type Offer } from "../../../src/renderer/features/run/frame/experiment-steps.ts";
import type { Command } from "../../../src/shared/command/command.ts";
import { resolveTemplate } from "../../../src/shared/command/command-resolution.ts";
import { parseRule } from "../../../src/shared/command/command-rule.ts";
import { listActiveFaults } from "../../../src/shared/health/active-faults.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { LatestFacts } from "../../../src/shared/projection/latest-facts.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";

export class HintFollower {
	readonly plan: Plan;
	/** The user's lines with their times, for messages. */
	readonly history: string[] = [];
	atUs = 0;
	readonly #kernel: Kernel;
	readonly #checks: CheckSet;
	readonly #projection: Projection;
	readonly #facts = new LatestFacts();
	readonly #progress: ExperimentProgress;

	constructor(plan: Plan, seed: number) {
		this.plan = plan;
		this.#kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry) });
		this.#checks = new CheckSet(plan, registry);
		this.#projection = new Projection(plan);
		this.#progress = new ExperimentProgress(plan);
		this.#kernel.log.observe(this.#checks);
		this.#kernel.log.observe({ onEvent: (words, start, index) => this.#projection.apply(words, start, index) });
		if (this.#progress.needsLeaders) this.#kernel.log.observe(this.#facts);
	}

	get offer(): Offer {
		return this.#progress.offer(listActiveFaults(this.#projection.snapshot(), this.plan));
	}

	get leaders(): readonly number[] {
		const facts = this.#facts.query(new Set(roleResolver.factNameIndexes(this.plan))).entries;
		return [...roleResolver.resolve(this.plan, facts, this.#projection.snapshot().nodes).leaders];
	}

	/** False if the line would crash only nodes that are not running. */
	canGive(line: string): boolean {
		const { nodes } = this.#projection.snapshot();
		return this.resolve(line).some(
			(command) => command.kind !== "crash" || command.nodes.some((node) => nodes[node]?.status === "up"),
		);
	}

	waitUntil(untilUs: number): void {
		this.atUs = Math.max(this.atUs, untilUs);
		this.#kernel.advance({ untilUs: this.atUs });
	}

	resolve(line: string): readonly Command[] {
		const { leaders } = this;
		const findLeader = (candidates: readonly number[]) => candidates.find((node) => leaders.includes(node)) ?? null;
		const commands = resolveTemplate(parseRule(line, this.plan).template, this.plan, findLeader);
		if (typeof commands === "string") throw new Error(`${line}: ${commands}`);
		return commands;
	}

	give(line: string): void {
		const { leaders } = this;
		for (const command of this.resolve(line)) this.#progress.take({ command, leaders });
		this.history.push(`${this.atUs}us ${line}`);
		this.#kernel.command(line, this.atUs);
		this.waitUntil(this.atUs + 1);
	}

	/** Repairs what Try this names, until it offers something. */
	repairAsTold(): void {
		for (let { offer } = this; offer.kind === "withheld"; offer = this.offer) {
			const line = offer.fault.repair?.line;
			if (line === undefined || this.history.at(-1)?.endsWith(line)) throw new Error(`stuck: ${offer.fault.text}`);
			this.give(line);
		}
	}

	/** The plan's checks are named after their expressions. Those that begin with `not` must fail. */
	unmet(effects: readonly string[]): readonly string[] {
		const verdicts = this.#checks.verdicts(this.atUs).filter(({ id }) => effects.includes(id));
		return verdicts
			.filter(({ id, ok, result }) => (id.startsWith("not ") ? result !== "failed" : !ok))
			.map(({ id }) => id);
	}

	close(): void {
		this.#kernel.close();
	}
}
