/** A user follows each lab's Try this in order, with each target that it leaves to them, and gets what it promises. */
import { expect, test } from "vitest";
import { formatCommand } from "../../../src/shared/command/command-format.ts";
import { parseStep } from "../../../src/shared/command/step-pattern.ts";
import { required } from "../../../src/shared/errors.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { parseDurationUs, usPerSecond } from "../../../src/shared/units.ts";
import { firstSeeds } from "../../support/depth.ts";
import { labIds } from "../../support/runs/lab-run.ts";
import { cardPlan, firstExperiments } from "./first-experiments.ts";
import { HintFollower } from "./hint-follower.ts";
import { experimentSeries, type LaterExperiment } from "./later-experiments.ts";

const cardSeed = 42;

interface Trial {
	readonly seed: number;
	/** Replaces the first command of that experiment which does the same step. */
	readonly choice?: { readonly index: number; readonly line: string };
}

/** For each step that leaves the choice of a fault to the user, the lines that do it. */
function choicesOf(plan: Plan, index: number): readonly (readonly string[])[] {
	const linesOf = (text: string): readonly string[] => {
		const { targets, count, needsLeader } = parseStep(text, plan);
		if (needsLeader || targets.some(({ kind }) => kind === "ask" || kind === "restart")) return [];
		return count === null ? [text] : targets.map((target) => formatCommand(target, plan));
	};
	const steps = plan.experiments?.[index]?.steps ?? [];
	return steps.map((step) => step.flatMap(linesOf)).filter((lines) => lines.length > 1);
}

function follow(lab: Plan, script: readonly LaterExperiment[], { seed, choice }: Trial): void {
	const untilUs = required(script.at(-1), "an experiment").seconds * usPerSecond;
	const checks = [...new Set(script.flatMap(({ effects }) => effects))].map((id) => ({
		id,
		expression: id.replace(/^not /, ""),
		shows: id,
	}));
	const user = new HintFollower({ ...lab, untilUs, labUntilUs: untilUs, checks }, seed);
	const context = (): string => `seed ${seed}: ${user.history.join("; ")}`;
	const isSingle = lab.experiments?.length === 1;
	for (const [index, { commands, seconds, effects }] of script.entries()) {
		const choices = choicesOf(lab, index);
		let chosen = choice?.index === index ? choice.line : undefined;
		for (const [position, command] of commands.entries()) {
			const [time = "", ...words] = command.split(" ");
			user.waitUntil(parseDurationUs(time));
			if (position === 0) user.repairAsTold();
			if (position === 0 || isSingle) expect.soft(user.offer, context()).toEqual({ kind: "experiment", index });
			const line = words.join(" ");
			const options = choices.find((lines) => lines.includes(line)) ?? [];
			const preferred = options.filter((option) => option === chosen);
			if (preferred.length > 0) chosen = undefined;
			user.give([...preferred, line, ...options].find((option) => user.canGive(option)) ?? line);
			if (isSingle) expect.soft(user.offer, context()).toEqual({ kind: "experiment", index });
		}
		expect.soft(chosen, "a choice that no command of the script stands for").toBeUndefined();
		user.waitUntil(seconds * usPerSecond);
		expect.soft(user.unmet(effects), context()).toEqual([]);
	}
	if (script.length > 1) expect.soft(user.offer.kind, context()).not.toBe("withheld");
	user.close();
}

const eachChoice = (plan: Plan, indexes: readonly number[]): readonly Trial[] =>
	indexes.flatMap((index) =>
		choicesOf(plan, index)
			.flat()
			.map((line) => ({ seed: cardSeed, choice: { index, line } })),
	);

test("every experiment has steps, and is tested", () => {
	for (const lab of labIds) {
		const { experiments = [] } = cardPlan(lab);
		expect(experiments.filter(({ steps }) => steps !== undefined).length, lab).toBe(
			1 + (experimentSeries[lab]?.later.length ?? 0),
		);
	}
});

/** These ask for a target that has something to lose, such as the machine that runs the job. */
const aimedLabs = ["one-computer", "server-on-fire", "shopping-cart"];

test.each(Object.entries(firstExperiments).filter(([lab]) => !aimedLabs.includes(lab)))(
	"the first experiment of %s keeps its promise with each target",
	(lab, { commands, effects, seconds, doneSeconds = seconds[1] }) => {
		const plan = cardPlan(lab);
		for (const trial of [{ seed: cardSeed }, ...eachChoice(plan, [0])])
			follow(plan, [{ commands, effects, seconds: doneSeconds }], trial);
	},
);

test.each(Object.entries(experimentSeries))(
	"the later experiments of %s keep their promises with each target",
	(lab, { first, later }) => {
		const plan = cardPlan(lab);
		const script = [{ commands: first, seconds: 0, effects: [] }, ...later];
		const seeds = [cardSeed, ...firstSeeds(0, 4)].map((seed) => ({ seed }));
		for (const trial of [...seeds, ...eachChoice(plan, [...script.keys()])]) follow(plan, script, trial);
	},
);
