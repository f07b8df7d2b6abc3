/** A sweep that answers a question: which questions fit a lab, and the setup and the runs of one. */
import { LRUCache } from "lru-cache";
import { CheckSet } from "../../../core/checks/check-set.ts";
import { builtInCheck } from "../../../core/checks/program-errors.ts";
import type { Kernel } from "../../../core/kernel.ts";
import { type RunLimits, type RunSequence, runLimitsDefault } from "../../../engine/run/headless-run.ts";
import { compile, type LabText } from "../../../engine/run/lab-text.ts";
import { sweepRowOf } from "../../../engine/sweep/sweep-run.ts";
import type { CompiledCombination, SweepSetup } from "../../../engine/sweep/sweep-setup.ts";
import { registry } from "../../../os/registry.ts";
import {
	type OfferedQuestion,
	type Question,
	type QuestionKind,
	questionMeasures,
} from "../../../shared/batch/question.ts";
import type { SweepLayout, SweepRow } from "../../../shared/batch/sweep-row.ts";
import { runAt, type SweepSpec } from "../../../shared/batch/sweep-spec.ts";
import { nullOnError, QuorateError, required } from "../../../shared/errors.ts";
import type { LabOverrides } from "../../../shared/lab/compile.ts";
import { usPerSecond } from "../../../shared/units.ts";
import { hashJson } from "../identity.ts";
import { availability } from "./availability.ts";
import { speedUp } from "./speed-up.ts";
import { type BaseLab, type BaseOverrides, type Method, readBaseLab, type Trial, trialLab } from "./trial.ts";
import { waiting } from "./waiting.ts";

const methods: { readonly [Kind in QuestionKind]: Method<Kind> } = {
	machines: speedUp,
	copies: availability,
	servers: waiting,
};

const needs: { readonly [kind in QuestionKind]: string } = {
	machines: "a Unix shell, and at least two machines that run its tasks",
	copies: "a file system with a client and at least two machines",
	servers: "visitors who all reach the same web servers through a balancer",
};

const methodOf = ({ kind }: Question): Method<QuestionKind> => methods[kind] as Method<QuestionKind>;
const questionOf = ({ question }: SweepSpec): Question => required(question, "a measurement has a question");

type Measurement = Pick<SweepSetup, "id" | "lab" | "spec">;

const bases = new LRUCache<string, BaseLab>({ max: 2 });

function baseOf({ id, lab, spec }: Measurement): BaseLab {
	const base =
		bases.get(id) ??
		readBaseLab(lab, {
			variant: spec.variant,
			parameters: Object.fromEntries(spec.settings.map(({ name, values }) => [name, values])),
			exploreRaces: spec.exploreRaces || undefined,
			freePlay: questionOf(spec).isFreePlay,
		});
	bases.set(id, base);
	return base;
}

function compileTrial(base: BaseLab, trial: Trial): CompiledCombination {
	const { lab, overrides } = trialLab(base, trial);
	return { plan: compile(lab, registry, overrides).plan, measures: [], warnings: [] };
}

function trialOf(measurement: Measurement, { combination, seed }: ReturnType<typeof runAt>): Trial {
	const question = questionOf(measurement.spec);
	const count = required(question.counts[combination], "a count of the question");
	return methodOf(question).trial(baseOf(measurement), question, { count, seed });
}

/** @throws QuorateError if the trial's lab is not valid */
export function compileMeasured(measurement: Measurement, combination: number): CompiledCombination {
	return compileTrial(baseOf(measurement), trialOf(measurement, { combination, seed: measurement.spec.firstSeed }));
}

/**
 * The questions that fit a lab. One that would break it is left out, such as where a setting names a server to remove.
 * @throws as `compile`
 */
export function offerQuestions(lab: LabText, overrides: BaseOverrides): readonly OfferedQuestion[] {
	const base = readBaseLab(lab, overrides);
	return Object.values(methods).flatMap((method) => {
		const offer: OfferedQuestion | null = method.offer(base);
		if (offer === null) return [];
		const { question } = offer;
		const trial = methodOf(question).trial(base, question, { count: Math.min(...question.counts), seed: 1 });
		return nullOnError(() => compileTrial(base, trial)) === null ? [] : [offer];
	});
}

export const unfitError = (kind: QuestionKind): QuorateError =>
	new QuorateError("usage", `This lab cannot be measured with different numbers of ${kind}`, {
		advice: `That needs ${needs[kind]}.`,
	});

/** Like `prepareSweep`. @throws QuorateError `usage` if the question does not fit the lab, or as `compile` */
export function prepareMeasurement(lab: LabText, spec: SweepSpec, limits: RunLimits = runLimitsDefault): SweepSetup {
	const question = questionOf(spec);
	const { kind, counts } = question;
	const measurement = { id: hashJson([lab.text, spec]), lab: { ...lab, guide: "" }, spec };
	const offer = methodOf(question).offer(baseOf(measurement));
	if (offer === null) throw unfitError(kind);
	if (counts.some((count, position) => count > offer.countMax || count <= (counts[position - 1] ?? 0)))
		throw new QuorateError("usage", `The numbers of ${kind} must ascend from 1 to at most ${offer.countMax}`);
	const first = compileMeasured(measurement, 0);
	const layout: SweepLayout = {
		grid: { axes: [{ name: kind, values: counts.map(String) }], firstSeed: spec.firstSeed, seeds: spec.seeds },
		parameters: [{ name: kind, value: String(counts[0]) }],
		checks: [builtInCheck(first.plan)].flatMap((check) => check?.id ?? []),
		measures: Object.entries(questionMeasures[kind]).map(([expression, unit]) => ({ expression, unit })),
	};
	return { ...measurement, layout, limits, first };
}

export function* measurementRun(setup: SweepSetup, index: number): RunSequence<SweepRow> {
	const { layout, limits, spec } = setup;
	const run = runAt(layout.grid, index);
	const { plan } = compileTrial(baseOf(setup), trialOf(setup, run));
	const probe = methodOf(questionOf(spec)).probe(plan);
	const checks = new CheckSet(plan, registry);
	// In steps of a second, so that it cannot pass an end that the probe sets on the way.
	const drive = (kernel: Kernel): Pick<Kernel, "advance"> => ({
		advance(limit) {
			const endUs = Math.min(limit.untilUs, probe.endUs ?? limit.untilUs);
			const untilUs = Math.min(endUs, kernel.nowUs + usPerSecond);
			return kernel.advance({ ...limit, untilUs }) === "until" && untilUs === endUs ? "until" : "windows";
		},
	});
	const end = yield { plan, seed: run.seed, observers: [checks, probe], limits, drive };
	const values = new Map(Object.entries<number | null>(probe.read()));
	return sweepRowOf(setup, end, () => ({
		verdicts: checks.verdicts(probe.endUs ?? plan.untilUs),
		measures: layout.measures.map(({ expression }) => values.get(expression) ?? null),
	}));
}

/** The lab of one run, which ends where the run that has this row has ended. */
export function measuredLab(
	setup: SweepSetup,
	index: number,
	row: SweepRow,
): { readonly lab: LabText; readonly overrides: LabOverrides; readonly seed: number } {
	const run = runAt(setup.layout.grid, index);
	const trial = trialOf(setup, run);
	const position = setup.layout.measures.findIndex(({ expression }) => expression === "end of the run");
	const endUs = row.status === "finished" ? row.measures[position] : undefined;
	const durationUs = typeof endUs === "number" ? endUs : trial.durationUs;
	return { ...trialLab(baseOf(setup), { ...trial, durationUs }), seed: run.seed };
}

/** Measures a lab with the settings of a run, but without its scenario and its commands. */
export function measurementSpec(
	{ variant = "", parameters = {}, exploreRaces = false }: BaseOverrides,
	{ question, seeds, firstSeed = 1 }: { question: Question; seeds: number; firstSeed?: number | undefined },
): SweepSpec {
	const settings = Object.entries(parameters).map(([name, values]) => ({ name, values }));
	return { variant, firstSeed, seeds, settings, story: [], untilUs: null, exploreRaces, measures: [], question };
}
