/**
 * Says how a run differs from its lab as that opens, and names the fix if the difference is one. A session does not
 * record which button has started it, so this compares plans.
 */
import { compileLabText } from "../../../engine/run/recover-overrides.ts";
import { isAddedVariant } from "../../../engine/why/fix.ts";
import { joinActions, nameEdits } from "../../../engine/why/fix-actions.ts";
import { editsTowards } from "../../../engine/why/lab-changes.ts";
import { serviceTables } from "../../../os/registry.ts";
import { joinWithAnd } from "../../../shared/command/wording.ts";
import { oneLine } from "../../../shared/events/preview.ts";
import { describeLab } from "../../../shared/lab/compile.ts";
import type { Plan } from "../../../shared/plan/plan.ts";

const partCharsMax = 300;

interface Lab {
	readonly plan: Plan;
	readonly labText: string;
}

const changedNames = (plan: Plan, start: Plan): readonly string[] =>
	Object.keys(plan.parameters).filter((name) => String(plan.parameters[name]) !== String(start.parameters[name]));

/** Free play opens with the values of the lab's card in the window, and without them on the command line. */
function startingPlan({ plan, labText }: Lab, variant: string): Plan {
	const freePlay = plan.freePlay !== undefined;
	const plain = compileLabText(serviceTables, labText, { freePlay, variant });
	const { cardValues } = describeLab(labText);
	if (!freePlay || variant !== "" || cardValues === undefined) return plain;
	const card = compileLabText(serviceTables, labText, { freePlay, parameters: cardValues });
	// A fix that undoes the card's only value gives the plain lab.
	return changedNames(plan, card).length <= Math.max(1, changedNames(plan, plain).length) ? card : plain;
}

/**
 * Empty if the lab ran unchanged.
 * @throws QuorateError if the lab does not compile, because the file is forged or from another version
 */
export function settingsSentences(lab: Lab): string {
	const { plan } = lab;
	const { parameters, variants } = describeLab(lab.labText);
	const variant = variants.find(({ id }) => id === plan.variant);
	const isFixVariant = variant !== undefined && (variant.fixes !== undefined || isAddedVariant(variant.id));
	const start = startingPlan(lab, isFixVariant ? "" : plan.variant);
	const edits = editsTowards(serviceTables, { plan: start, goal: plan });
	const action = joinActions(nameEdits(serviceTables, start, edits).actions);
	const fixName = isFixVariant && (variant.fixes !== undefined || action === "") ? variant.title : action;
	const ownValues = isFixVariant ? variant.values : {};
	const changes = changedNames(plan, start)
		.filter((name) => String(ownValues[name]) !== String(plan.parameters[name]))
		.map((name) => {
			const title = parameters.find((parameter) => parameter.name === name)?.title ?? name;
			return `“${title}” from ${start.parameters[name]} to ${plan.parameters[name]}`;
		});
	return [
		fixName !== "" && `I ran the lab with the fix “${oneLine(fixName, partCharsMax)}”.`,
		changes.length > 0 && `I changed ${oneLine(joinWithAnd(changes), partCharsMax)}.`,
	]
		.filter(Boolean)
		.join(" ");
}
