/** The runs whose stories are checked, and the report of the false ones. */
import { required } from "../../../src/shared/errors.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { labPlan, reducedParameters, variantsOf } from "../../support/runs/lab-run.ts";
import { ToldRun, type ToldRunOptions } from "../../support/runs/told-run.ts";
import { reportDisagreements } from "../health/check-lab.ts";
import { commandLineOf, commandOf, type MatrixCase, titleOf } from "../health/matrix-cases.ts";
import { type ObservedCase, observeKernel } from "../health/observed-case.ts";
import { checkFailures, checkFollowing, describeProblems } from "./check-run.ts";

export interface StoryCase extends ToldRunOptions {
	/** Unique among the cases of one lab. */
	readonly title: string;
	readonly plan: Plan;
	readonly commandLine: string;
	/** Whether a few of its requests and messages are followed too. */
	readonly isFollowed: boolean;
}

const faultCase = (plan: Plan, one: MatrixCase): StoryCase => ({
	title: titleOf(one),
	plan,
	seed: one.seed,
	untilUs: one.untilUs,
	commands: [
		...(one.fault === null ? [] : [`${one.fault.atUs}us ${commandOf(one.fault)}`]),
		...(one.typed ?? []).map(({ atUs, line }) => `${atUs}us ${line}`),
	],
	commandLine: commandLineOf(one),
	isFollowed: one.fault === null,
});

/** Their programs hang or exhaust memory, which would stop a run in this thread. */
const needsWatchdog: ReadonlySet<string> = new Set(["misbehaving loops", "misbehaving allocates"]);

/** The lab's scenario and each variant, which have the failed checks and the safety failures. */
export function scenarioCases(lab: string, seed: number): readonly StoryCase[] {
	const parameters = reducedParameters[lab] ?? {};
	const settings = Object.entries(parameters).map(([name, value]) => ` --set ${name}=${value}`);
	const variants = variantsOf(lab).flatMap(({ id }) => (needsWatchdog.has(`${lab} ${id}`) ? [] : id));
	return [undefined, ...variants].map((variant) => ({
		title: variant ?? "scenario",
		plan: labPlan(lab, { parameters, ...(variant && { variant }) }),
		seed,
		commandLine: `quorate run ${lab} --seed ${seed}${variant ? ` --variant ${variant}` : ""}${settings.join("")}`,
		isFollowed: false,
	}));
}

/**
 * @param repeat the command that runs the calling test
 * @returns no lines if all its stories are true
 */
export function reportFalseStories(one: StoryCase, repeat: string): readonly string[] {
	const run = new ToldRun(one.plan, one);
	try {
		const lines = describeProblems([...checkFailures(run), ...(one.isFollowed ? checkFollowing(run) : [])], run);
		const commands = [`  Repeat it: ${repeat}`, `  Watch it: ${one.commandLine}`];
		return lines.length === 0 ? [] : [`[${one.title}] has a false story`, ...lines, ...commands];
	} catch (cause) {
		throw new Error(`The stories of “${one.title}” could not be checked: ${one.commandLine}`, { cause });
	} finally {
		run.close();
	}
}

/**
 * Checks the account and the stories of each case of the health matrix from one run, which is most of the cost.
 * @returns empty if both are true
 */
export function reportAccountsAndStories(cases: readonly MatrixCase[], repeat: string): string {
	const falseStories: string[] = [];
	const disagreements = reportDisagreements(cases, (plan, one) => {
		let observed: ObservedCase | undefined;
		const drive: ToldRunOptions["drive"] = (kernel) => {
			observed = observeKernel(kernel, one);
		};
		const command = `QUORATE_CASE="${titleOf(one)}" ${repeat}`;
		falseStories.push(...reportFalseStories({ ...faultCase(plan, one), drive }, command));
		return required(observed, "the observed case");
	});
	return [disagreements, ...falseStories].filter(Boolean).join("\n");
}
