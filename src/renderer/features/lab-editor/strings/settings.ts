/** Texts of the lab editor's controls for checks, parameters and lists of nodes. */

import { candidatesOf } from "../../../../shared/check/check-form.ts";

function targetName(target: string): string {
	const candidates = candidatesOf(target);
	if (candidates !== undefined) return candidates === "*" ? "The leader" : `The leader of ${candidates}`;
	if (target === "*") return "All nodes";
	if (target.startsWith("@")) return `All nodes in ${target.slice(1)}`;
	if (target.startsWith("role:")) return `All ${target.slice("role:".length)} nodes`;
	return target.includes("*") ? `All ${target} nodes` : target;
}

const controlStrings = {
	targetName,
	noTargets: "No node of this lab can answer.",
	allNodes: "All nodes",
	anyNode: "Any node",
	secondEnd: "Second end",
	jitters: { none: "None", constant: "Constant", uniform: "Uniform", exponential: "Exponential" },
	jitterTime: "Time of the jitter",
	weightName: "Name",
	weight: "Weight",
	addWeight: "Add weight",
	removeWeight: "Remove weight",
	weightsIncomplete: "Give each row its own name and a number.",

	parameter: "Parameter",
	makeParameter: "Make this a parameter",
	needsValue: "Enter a valid value first. It becomes the parameter’s default.",
	fixValue: "Remove parameter, keep value",
	parameterNote: "The default. Each run or sweep can change it.",
} as const;

const checkStrings = {
	invariants: "Invariants",
	isChecked: "in the lab already",
	measures: "Measures with a limit",
	statistic: "Value",
	share: "Share in time",
	statisticName: (text: string) => text.charAt(0).toUpperCase() + text.slice(1).replace("-", " "),
	nodes: "Nodes",
	receivers: "Receivers",
	senders: "Senders",
	comparison: "Must be",
	within: "within",
	limit: "Limit",
	perSecond: "per second",
	over: "Measured over",
	sides: { from: "From", until: "Until" },
	runEdges: { from: "the start", until: "the end" },
	fixedTime: "a time",
	timeOf: (side: string) => `${side}: time`,
	eventNodes: (side: string) => `${side}: node`,
	delay: (side: string) => `${side}: delay`,
	notANumber: "Enter a number.",
	asText: "Edit as text",
	asFields: "Edit with fields",
	follows: "Follows the condition until you edit it.",
	ownSentence: (generated: string) => `Your own sentence. The condition says: “${generated}”`,
	useGenerated: "Use this sentence",
} as const;

export const settingStrings = { settingControls: controlStrings, checkForm: checkStrings } as const;
