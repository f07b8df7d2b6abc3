/** Finds the commands of a scenario that cannot change anything, and the checks that repeat another. Pure. */
import { parseCheck } from "../../shared/check/check-grammar.ts";
import { referencePattern } from "../../shared/lab/parameters.ts";
import type { NoEffectCode } from "../../shared/lab/problem-cause.ts";
import { asText, mapsAt } from "../raw-data.ts";
import { forecastScenario, noEffectOf } from "../scenario/dry-run.ts";
import { hasParameter, waitUsOf } from "../scenario/scenario-line.ts";
import { readLines, type Trap, type TrapContext } from "./traps.ts";

const messages: { readonly [code in NoEffectCode]: string } = {
	"command-refused": "this command has no effect, because its node or drive is not in the right state at that time",
	"nothing-to-repair":
		"this command has no effect, because there is nothing to repair at that time; a fault with a duration ends by itself",
	"partition-in-force": "healing a link does not end a partition; use “Heal partition”",
	"no-leader": "this command has no effect, because the leader crashes at the same instant; use a later time",
	"fault-in-force": "this command has no effect, because the same fault is already in force for all of its time",
};

export function findIneffectiveCommands(context: TrapContext): readonly Trap[] {
	const { plan, variant } = context;
	const lines = readLines(context);
	const meanings = lines.map(({ meaning }) => meaning);
	// A line that only the compiler can read may be the missing fault.
	if (meanings.includes(null)) return [];
	// A variant replaces the scenario by a lone `heal all` to say that it has no faults.
	if (variant !== undefined && meanings.length === 1 && meanings[0]?.template.kind === "healAll") return [];
	const forecast = forecastScenario(meanings, plan, plan.untilUs);
	return lines.flatMap(({ value, path, meaning }, index) => {
		const code = noEffectOf({ firings: forecast.lines[index]?.firings ?? [] });
		const isCutShort = meaning?.timing.kind === "every" && forecast.knownUntilUs < plan.untilUs;
		// Another value of a parameter can give a line an effect, and a variant cannot remove a line of the lab.
		const isNeededElsewhere = hasParameter(value) || (variant !== undefined && path[0] !== "variants");
		return code === null || isCutShort || isNeededElsewhere ? [] : { path, message: messages[code], cause: { code } };
	});
}

/** A line whose own time is too late has a warning already. */
export function findEndlessWaits(context: TrapContext): readonly Trap[] {
	const { untilUs } = context.plan;
	return readLines(context).flatMap(({ path, meaning }) => {
		if (meaning === null || meaning.atUs >= untilUs || meaning.atUs + waitUsOf(meaning.timing) < untilUs) return [];
		const message = "the run ends before this wait does; use a shorter wait or a longer duration";
		return { path, message, cause: { code: "command-late" } };
	});
}

/** Compares meanings, not spellings. Checks that use different parameters differ, whatever their values. */
export function findDuplicateChecks({ outline, plan }: TrapContext): readonly Trap[] {
	const sentences = new Map<string, string>();
	return mapsAt(outline.data, ["checks"]).flatMap(({ value, path }, index) => {
		const check = plan.checks[index];
		if (check === undefined) return [];
		const key = JSON.stringify([parseCheck(check.expression, plan), asText(value.expression).match(referencePattern)]);
		const first = sentences.get(key);
		sentences.set(key, first ?? check.shows);
		if (first === undefined) return [];
		const message = `“${first.replace(/\.$/, "")}” is checked twice; change or delete one`;
		return { path: [...path, "expression"], message, cause: { code: "check-duplicate" } };
	});
}
