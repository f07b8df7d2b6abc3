/**
 * Turns each repetition of an `every` into a line of its own, so that an experiment can leave it out. Its condition and
 * its leader are never taken from the saved run, because other faults decide them. Pure.
 */

import { formatRule, parseRule } from "../../shared/command/command-rule.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { hasDynamicTemplate, type StoryCommand } from "./scenario-faults.ts";

function repetitionsOf(command: StoryCommand, plan: Plan): readonly StoryCommand[] {
	const { firings, ...source } = command;
	const rule = parseRule(command.line, plan);
	const isScheduled = rule.timing === null ? rule.startUs !== null : rule.timing.kind === "every";
	if (firings === undefined || !isScheduled) return [command];
	const line = formatRule({ ...rule, startUs: null, timing: null }, plan);
	return firings.flatMap((firing): readonly StoryCommand[] => {
		const { atUs, lines } = firing;
		// A refused command can take effect in another run.
		if (hasDynamicTemplate(rule) || lines.length === 0) return [{ atUs, line, source, firings: [firing] }];
		return lines.map((single) => ({ atUs, line: single, source }));
	});
}

/** A line with `at` counts as one repetition. @param story from `FiredCommands.storyWithFirings` */
export function withSingleRepetitions(story: readonly StoryCommand[], plan: Plan): readonly StoryCommand[] {
	return story.flatMap((command) => repetitionsOf(command, plan)).sort((a, b) => a.atUs - b.atUs);
}
