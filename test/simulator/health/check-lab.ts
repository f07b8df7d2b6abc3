/** Runs the cases of one lab, and reports those whose account disagrees with the count. */

import type { Plan } from "../../../src/shared/plan/plan.ts";
import { describeDisagreement, findDisagreements, Limits } from "./disagreements.ts";
import { commandLineOf, faultlessCase, type MatrixCase, planOf, titleOf } from "./matrix-cases.ts";
import { type ObservedCase, observeCase } from "./observed-case.ts";

/**
 * `QUORATE_CASE` selects the cases with this title.
 * @param cases of one lab and seed
 * @param observe runs one case
 * @returns empty if all agree
 * @throws Error if the lab does no work, because no account could then be wrong
 */
export function reportDisagreements(
	cases: readonly MatrixCase[],
	observe: (plan: Plan, one: MatrixCase) => ObservedCase = observeCase,
): string {
	const selected = cases.filter((one) => [undefined, titleOf(one)].includes(process.env.QUORATE_CASE));
	const [first] = selected;
	if (first === undefined) throw new Error(`The lab has no case “${process.env.QUORATE_CASE}”`);
	const plan = planOf(first.lab);
	const usual = observe(plan, faultlessCase(first.lab, first.seed));
	if (!usual.units.some(({ outcome }) => outcome === "served")) throw new Error(`${first.lab} serves no work`);
	const limits = new Limits(usual.units);

	// Every case would repeat what is false without a fault.
	const isFalseAnyway = findDisagreements(usual, { limits, fault: null }).length > 0;
	const failures = (isFalseAnyway ? [faultlessCase(first.lab, first.seed)] : selected).flatMap((one) => {
		const observed = one.fault === null ? usual : observe(plan, one);
		const lines = findDisagreements(observed, { limits, fault: one.fault }).map(describeDisagreement);
		return lines.length === 0 ? [] : [{ one, lines }];
	});
	if (failures[0] === undefined) return "";
	const { one } = failures[0];
	const selection = `QUORATE_SEEDS=${one.seed} QUORATE_CASE="${titleOf(one)}"`;
	return [
		`${one.lab}, seed ${one.seed}: ${failures.length} of ${selected.length} cases have a false account`,
		...failures.flatMap(({ one, lines }) => lines.map((line) => `  [${titleOf(one)}] ${line}`)),
		`Repeat the first: ${selection} npm run test:full -- --deep health/matrix -t "^${one.lab} .* ${one.seed}$"`,
		`Watch it: ${commandLineOf(one)}`,
	].join("\n");
}
