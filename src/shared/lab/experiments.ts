/** The key `experiment` of the sections `freePlay` and `card`. Pure. */
import { parseStep } from "../command/step-pattern.ts";
import type { Experiment } from "../plan/free-play.ts";
import type { Plan } from "../plan/plan.ts";
import { GrammarError } from "../text/scanner.ts";
import type { Path } from "./problems.ts";
import type { FreePlayFile } from "./schema.ts";
import type { LabSections } from "./sections.ts";
import type { FileSource } from "./source.ts";

const defaultExperiment = "Crash a node or cut a link, and watch what the others do.";

type WrittenExperiment = Exclude<FreePlayFile["experiment"], string | undefined>[number];

function toExperiment(written: WrittenExperiment): Experiment {
	if (typeof written === "string") return { text: written, faults: 1 };
	const { text, faults = 1, steps, needs, without } = written;
	const choices = steps?.map((step) => [step].flat());
	return { text, faults, ...(choices && { steps: choices }), ...(needs && { needs }), ...(without && { without }) };
}

/** Other parameters can leave out a node that a step names, so that is only a warning. */
function isPossible(source: FileSource, experiment: Experiment, plan: Plan, path: Path): boolean {
	const { steps = [], needs = [], without = [] } = experiment;
	return [...steps.flat(), ...needs, ...without].every((step) => {
		try {
			parseStep(step, plan);
			return true;
		} catch (error) {
			if (!(error instanceof GrammarError)) throw error;
			const range = source.locate(path);
			if (error.issue !== "unknown-target") source.report(path, `${step}: ${error.complaint}`);
			else source.warnings.add(range.offset, `Try this leaves out "${step}": ${error.complaint}`, range);
			return false;
		}
	});
}

/** A list ends before the first experiment that this cluster cannot do. */
export function readExperiments(
	source: FileSource,
	{ freePlay, card }: LabSections,
	{ plan, usesCard }: { readonly plan: Plan; readonly usesCard: boolean },
): string | readonly Experiment[] {
	const isOfCard = usesCard && card.experiment !== undefined;
	const written = (isOfCard ? card : freePlay).experiment ?? defaultExperiment;
	if (typeof written === "string") return written;
	const path = [isOfCard ? "card" : "freePlay", "experiment"];
	const experiments = written.map(toExperiment);
	const usesSteps = experiments.some(({ steps, needs, without }) => (steps ?? needs ?? without) !== undefined);
	const stepless = experiments.findIndex(({ steps }) => steps === undefined);
	if (usesSteps && stepless >= 0)
		source.report([...path, stepless], '"steps" is missing; either all experiments of a list have steps, or none');
	const end = experiments.findIndex((experiment, index) => !isPossible(source, experiment, plan, [...path, index]));
	if (end === 0) return defaultExperiment;
	return end < 0 ? experiments : experiments.slice(0, end);
}
