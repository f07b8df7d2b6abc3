/** A short run of a lab whose story gives one reason. */
import { reasonText } from "../../../src/shared/story/story.ts";
import { parseDurationUs } from "../../../src/shared/units.ts";
import { labPlan, reducedParameters } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";
import { trueStoryOf } from "./check-story.ts";

export interface ReasonCase {
	readonly code: string;
	readonly lab: string;
	readonly variant?: string;
	readonly parameters?: { readonly [name: string]: string };
	readonly seed?: number;
	readonly commands?: readonly string[];
	readonly until: string;
	/** Default: the story is that of the first outage. */
	readonly check?: string;
	readonly text: string;
}

/** @returns the sentence of the case's code, or else the codes that the story has */
export function toldReason(told: ReasonCase): string {
	const { code, lab, variant, seed = 42, commands = [], until, check } = told;
	const parameters = told.parameters ?? reducedParameters[lab] ?? {};
	const plan = labPlan(lab, { parameters, ...(variant !== undefined && { variant }) });
	const run = new ToldRun(plan, { seed, commands, untilUs: parseDurationUs(until) });
	const { reasons } = trueStoryOf(run, check);
	run.close();
	const reason = reasons.find((one) => one.code === code);
	return reason === undefined ? reasons.map((one) => one.code).join() : reasonText(reason);
}
