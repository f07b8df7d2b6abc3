/**
 * Reads the `:::level` directives of an exercise, and resolves each one against the exercise's lab. See
 * docs/reference/lesson-format.md. Pure.
 */
import { type CommandKind, type CommandTemplate, repairKindOf } from "../../../shared/command/command.ts";
import { scenarioLine } from "../../../shared/command/command-grammar.ts";
import { parseRule } from "../../../shared/command/command-rule.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { type FaultKind, faultKindOf } from "../../../shared/search/fault-kinds.ts";
import { suggestionHint } from "../../../shared/text/nearest.ts";
import { type Level, type LevelTest, levelLimits } from "../level.ts";
import type { AttributesOf } from "./directives.ts";

type LevelAttributes = AttributesOf<"level">;

const testAttributes = ["scenario", "commands", "checks", "faultsMax", "faultDuration"] as const;

function repairKindsOf(fault: CommandTemplate): readonly (CommandKind | null)[] {
	if ("isOneWay" in fault) return ["heal", "healAll"];
	return fault.kind === "partition" ? [repairKindOf(fault.kind), "healAll"] : [repairKindOf(fault.kind)];
}

/**
 * The lab's scenario with only its workload, its faults of these kinds, and their repairs. A repair without a fault must
 * go too: judges take it for a change, and would excuse a program that makes no progress.
 */
function scenarioWith(plan: Plan, kinds: readonly FaultKind[]): readonly string[] {
	const commands = plan.story.map((command) => ({ command, template: parseRule(command.line, plan).template }));
	const faults = commands.filter(({ template }) => kinds.some((kind) => kind === faultKindOf(template)));
	const repairKinds = faults.flatMap(({ template }) => repairKindsOf(template));
	return commands
		.filter(
			(entry) => entry.template.kind === "ask" || faults.includes(entry) || repairKinds.includes(entry.template.kind),
		)
		.map(({ command }) => scenarioLine(command));
}

export interface LevelContext {
	/** Of the exercise's lab. Undefined if that is invalid, or the lesson is read without its labs. */
	readonly plan: Plan | undefined;
	/** Reports an error at the value of an attribute. */
	report(attribute: string, message: string): void;
}

/** @returns null for a level without `faults`, which is the full test */
export function resolveLevelTest(attributes: LevelAttributes, { plan, report }: LevelContext): LevelTest | null {
	const { faults: kinds, scenario, commands = [], checks, faultsMax, faultDuration } = attributes;
	if (kinds === undefined) {
		const misplaced = testAttributes.find((name) => attributes[name] !== undefined);
		if (misplaced !== undefined)
			report(misplaced, `a level without faults= is the full test, which ${misplaced} cannot change`);
		return null;
	}
	const checkIds = plan?.checks.map(({ id }) => id);
	for (const check of checks ?? [])
		if (checkIds?.includes(check) === false)
			report("checks", `the lab has no check "${check}"${suggestionHint(check, checkIds)}`);
	return {
		kinds,
		scenario: [...(plan === undefined ? [] : scenarioWith(plan, scenario ?? kinds)), ...commands],
		...(checks !== undefined && { checks }),
		...(faultsMax !== undefined && { faultsMax }),
		...(faultDuration !== undefined && { faultDurationUsMax: faultDuration }),
	};
}

/** @returns why `added` cannot follow these levels; undefined if it can */
export function findOrderProblem(levels: readonly Level[], added: Level): string | undefined {
	if (levels.length === levelLimits.levels) return `expected at most ${levelLimits.levels} levels`;
	if (levels.some(({ id }) => id === added.id)) return `there is another level called ${added.id}`;
	return levels.at(-1)?.test === null
		? "the level before this has no faults=, so it is the full test and must be the last"
		: undefined;
}

/** @returns what is wrong with the complete list; undefined if it is valid */
export function findEndProblem(levels: readonly Level[]): string | undefined {
	const last = levels.at(-1);
	if (last?.test !== null) return "expected a last level without faults=, which is the full test";
	if (levels.length === 1) return "expected a level with faults= before the full test, such as faults=none";
	return last.weight === 0 ? "expected a weight above 0, because only the full test gives all points" : undefined;
}
