/** Turns scenario lines and the explanations of failures into sentences. Pure. */
import type { CommandTemplate, Target } from "../../../../shared/command/command.ts";
import { formatTarget } from "../../../../shared/command/command-format.ts";
import { parseScheduled } from "../../../../shared/command/command-grammar.ts";
import { parseRule } from "../../../../shared/command/command-rule.ts";
import { isUnloggedBug, QuorateError } from "../../../../shared/errors.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { strings } from "../../../strings.ts";

const labels = strings.workbench.faults;

const names = (targets: readonly Target[]): string => labels.list(targets.map(formatTarget));

/** @returns null for a command that reads well enough as it is */
function describeTemplate(template: CommandTemplate, plan: Plan): string | null {
	const sender = (node: number): string => plan.nodes[node]?.name ?? "";
	const link =
		"isOneWay" in template
			? labels.link(formatTarget(template.from), formatTarget(template.to), template.isOneWay)
			: "";
	switch (template.kind) {
		case "crash":
		case "restart":
		case "pause":
		case "resume":
		case "wipe":
		case "fillDisk":
			return labels[template.kind](names(template.nodes), template.nodes.length > 1);
		case "partition":
			return labels.partition(template.groups.map(names));
		case "cut":
		case "clog":
		case "heal":
			return labels[template.kind](link);
		case "setLink":
			return (template.property === "lossRatio" || template.property === "duplicateRatio") && template.value !== null
				? labels[template.property](link, template.value)
				: null;
		case "clockStep":
			return labels.clockStep(names(template.nodes), template.deltaUs);
		case "clockDrift":
			return labels.clockDrift(names(template.nodes), template.driftPpm);
		case "slow":
			return labels.slow(names(template.nodes), template.factorMilli / 1_000);
		case "slowDisk":
			return labels.slowDisk(names(template.nodes), template.factor);
		case "drop":
			return labels.drop(sender(template.from), template.sequence);
		case "delay":
			return labels.delay(sender(template.from), template.sequence, template.byUs);
		default:
			return null;
	}
}

/** Falls back to the line itself, also if it does not fit the plan any more. */
export function faultText(scenarioLine: string, plan: Plan): string {
	try {
		const { atUs, line } = parseScheduled(scenarioLine, plan);
		const { template, timing, durationUs } = parseRule(line, plan);
		if (timing === null && template.kind === "crash" && durationUs !== null)
			return labels.crashWithRestart(atUs, names(template.nodes), template.nodes.length > 1, durationUs);
		const text = timing === null ? describeTemplate(template, plan) : null;
		return text === null ? scenarioLine : labels.sentence(atUs, text, durationUs);
	} catch (error) {
		if (error instanceof QuorateError && !isUnloggedBug(error)) return scenarioLine;
		throw error;
	}
}

/** Capitalises the first word, unless it is the name of a node or a file. */
export function asSentence(text: string, plan: Plan): string {
	const word = /^[a-z]+(?= )/.exec(text)?.[0];
	return word === undefined || plan.nodes.some(({ name }) => name === word)
		? text
		: text.charAt(0).toUpperCase() + text.slice(1);
}
