/**
 * Overhead of request tracing: interleaved runs with and without spans. Users cannot disable spans, so this benchmark
 * patches them out.
 */
import { InlineExecutor } from "../../src/core/inline-executor.ts";
import { Kernel } from "../../src/core/kernel.ts";
import { ProgramContext } from "../../src/core/node/context.ts";
import type { Span } from "../../src/core/node-api.ts";
import { registry } from "../../src/os/registry.ts";
import { compileLab } from "../../src/shared/lab/compile.ts";
import type { Plan } from "../../src/shared/plan/plan.ts";
import { labText } from "../../test/support/runs/lab-run.ts";
import { type BenchResult, rounded } from "./result.ts";

const overheadMax = 0.15;
/** The runs are short, so compiling or a garbage collection can double the cost of one. Only the cheapest counts. */
const pairCount = 6;
const labs: readonly (readonly [lab: string, untilUs: number])[] = [
	["front-door", 20_000_000],
	["leader-election", 15_000_000],
	["movie-night", 30_000_000],
];

const realStartSpan = ProgramContext.prototype.startSpan;
const noSpan: Span = { sequence: 0, finish: () => undefined };
const noopStartSpan = (): Span => noSpan;

interface RunCost {
	readonly cpuMs: number;
	readonly events: number;
}

const cheapest = (costs: readonly RunCost[]): RunCost =>
	costs.reduce((best, cost) => (cost.cpuMs < best.cpuMs ? cost : best));

function measureRun(plan: Plan, startSpan: typeof realStartSpan): RunCost {
	ProgramContext.prototype.startSpan = startSpan;
	const startCpu = process.cpuUsage();
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	kernel.advance({ untilUs: plan.untilUs });
	const { user, system } = process.cpuUsage(startCpu);
	ProgramContext.prototype.startSpan = realStartSpan;
	return { cpuMs: (user + system) / 1_000, events: kernel.log.eventCount };
}

export function benchTracing(): Promise<BenchResult> {
	const metrics: { [lab: string]: number } = {};
	const notes: string[] = [];
	for (const [lab, untilUs] of labs) {
		const { plan } = compileLab({
			text: labText(lab),
			fileName: `${lab}.yaml`,
			services: registry.values(),
			overrides: { untilUs },
		});
		const pairs = Array.from({ length: pairCount }, () => ({
			on: measureRun(plan, realStartSpan),
			off: measureRun(plan, noopStartSpan),
		}));
		const on = cheapest(pairs.map((pair) => pair.on));
		const off = cheapest(pairs.map((pair) => pair.off));
		metrics[`${lab}: spans on over off`] = rounded(on.cpuMs / off.cpuMs);
		notes.push(`${lab} ${on.events} events with spans, ${off.events} without`);
	}
	return Promise.resolve({
		name: "tracing",
		metrics,
		target: "spans cost under 15 %",
		isTargetMet: Object.values(metrics).every((ratio) => ratio < 1 + overheadMax),
		note: `${notes.join("; ")}; CPU time, inline`,
	});
}
