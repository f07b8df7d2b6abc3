/** Derives a design task and its model design from a lab and the teacher's form. Compiles, but runs nothing. Pure. */

import { freeName } from "../../lab-editor/edits/free-name.ts";
import { findReferences } from "../../lab-editor/edits/references.ts";
import type { Vertex } from "../../lab-editor/lab-graph.ts";
import type { Catalogue } from "../../lab-editor/model.ts";
import { asMap, asText, isSameValue, mapsAt, type RawMap, rawAt, stringsWithin } from "../../lab-editor/raw-data.ts";
import { checkSentence } from "../../shared/check/check-sentence.ts";
import { parseRule } from "../../shared/command/command-rule.ts";
import { reviewDesign } from "../../shared/design/review.ts";
import { composeDesign, formatLab, pick, readTask } from "../../shared/design/task.ts";
import { findTaskProblems } from "../../shared/design/task-check.ts";
import { QuorateError } from "../../shared/errors.ts";
import { compileLab } from "../../shared/lab/compile.ts";
import { designLimits, designSchema } from "../../shared/lab/design-section.ts";
import { type LabProblem, LabProblemsError } from "../../shared/lab/problems.ts";
import { isProgramReference } from "../../shared/lab/program-references.ts";
import { namesNodes } from "../../shared/lab/service-calls.ts";
import { endInvariantsOf, type ServiceInfo } from "../../shared/lab/services.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { ServiceProfile } from "../../shared/service/profile.ts";
import { formatDurationText } from "../../shared/time-text.ts";
import { formatDurationUs, tryParseDurationUs } from "../../shared/units.ts";
import {
	type DividedLab,
	namesMachine,
	nodeTemplate,
	readModelLab,
	settingsOf,
	withoutSettings,
	withSetting,
} from "./model-lab.ts";
import type { TaskEdits } from "./task-edits.ts";
import { fillTaskForm, needsTwo, selectedFaults, type TaskForm, ticked } from "./task-form.ts";

export interface TaskSource {
	readonly id: string;
	readonly labText: string;
	readonly edits: TaskEdits;
	/** Must fit the task, in place of the model. The lines of a refusal after the first are the reasons. */
	readonly design?: string | undefined;
}

export interface DerivedTask {
	readonly title: string;
	readonly goal: string;
	/** Lab texts. */
	readonly task: string;
	readonly model: string;
}

function refuse(message: string): never {
	throw new QuorateError("usage", message);
}

/** Labs cannot escape `${name}`, so a space keeps it from being a parameter. */
const asLabText = (text: string): string => text.replaceAll("${", "$ {");

function findNamedMachine(lab: DividedLab, node: Vertex): string | undefined {
	for (const { value: service } of mapsAt(nodeTemplate(lab, node), ["services"]))
		for (const setting of settingsOf(lab, service)) {
			const value = asMap(service.config)[setting.key];
			const names = setting.type.kind === "serverWeights" ? Object.keys(asMap(value)) : [];
			if (namesNodes(setting)) names.push(...stringsWithin(value).map((name) => name.value));
			const name = names.find((target) => namesMachine(lab, target));
			if (name !== undefined)
				return `The setting “${setting.label}” of ${node.name} names ${name}, which a student could remove. Make ${name} given, or change that setting.`;
		}
	return undefined;
}

/** Why this lab, with these given nodes, cannot become a task. */
export function findObstacle({ lab, spans }: TaskForm): string | undefined {
	if (lab.nodes.some(({ services }) => services.some(isProgramReference)))
		return "This lab runs a program of your own. A design task can use only the built-in services.";
	if (spans.length === 0)
		return "No given node sends requests, so the task cannot check that users are served. Add a client, and make it given.";
	if (lab.machines.length === 0) return "All nodes are given, so there is nothing left to design.";
	if (lab.machines.length > designLimits.machines)
		return `Your lab has ${lab.machines.length} machines, but a design can have at most ${designLimits.machines}.`;
	const distant = lab.machines.find((machine) => nodeTemplate(lab, machine).latency !== undefined);
	if (distant !== undefined) return `${distant.name} has its own latency to its region. Clear that, or make it given.`;
	return lab.nodes.map((node) => findNamedMachine(lab, node)).find((reason) => reason !== undefined);
}

function requireComplete(form: TaskForm): void {
	const obstacle = findObstacle(form);
	if (obstacle !== undefined) refuse(obstacle);
	const sentences = ticked(form.faults).map(({ sentence }) => sentence);
	if (
		[form.title, form.goal, ...form.kinds.map(({ title }) => title), ...sentences].some(
			({ value }) => value.trim() === "",
		)
	)
		refuse("Fill in the goal, all titles, and the sentence of each fault.");
	if (ticked(form.faults).length === 0) refuse("Select at least one fault to survive.");
	const lone = form.kinds.find((kind) => Number(kind.startCount.value) < 2 && needsTwo(kind, form.faults));
	if (lone !== undefined)
		refuse(
			`A selected fault cuts the links between the “${lone.title.value}” machines. Start with at least two of them.`,
		);
	if (form.modelCost > Number(form.budget.value))
		refuse(`Your lab costs ${form.modelCost}, which is more than the budget. Raise the budget.`);
}

/** The model's values of the open settings would give the solution away. */
function withStartValues({ openSettings, startValues }: TaskForm, node: RawMap): RawMap {
	return startValues
		.filter(({ setting, value }) => !["", asText(setting.default)].includes(value.trim()))
		.reduce((result, open) => withSetting(result, open, asLabText(open.value)), withoutSettings(node, openSettings));
}

/** The lab's network with only these nodes, each in an entry of its own. */
export function networkOf(lab: DividedLab, nodes: readonly Vertex[], adapt = (node: RawMap): RawMap => node): RawMap {
	const entries = nodes.map((node) => ({
		name: node.name,
		...(node.region !== undefined && { region: node.region }),
		...(node.position !== undefined && { position: node.position.map((at) => Number(at.toFixed(3))) }),
		...adapt(nodeTemplate(lab, node)),
	}));
	const absent = lab.nodes.filter((node) => !nodes.includes(node)).map(({ name }) => name);
	const links = lab.graph.edges
		.filter(({ path, between }) => path[0] === "links" && !between.some((end) => absent.includes(end)))
		.map(({ path, between }) => ({ ...asMap(rawAt(lab.data, path)), between }));
	return { ...pick(lab.data, ["regions", "switches"]), nodes: entries, links };
}

/** The length of a run. Keeps the lab's spelling unless the lab's own faults make the run longer. */
export const durationOf = ({ lab, times }: TaskForm): RawMap =>
	times.durationUs === lab.description.durationUs
		? pick(lab.data, ["duration"])
		: { duration: formatDurationUs(times.durationUs) };

/** Students may link whatever kinds the lab links, with the lab's values. */
function allowedLinks({ lab, kinds }: TaskForm): readonly RawMap[] {
	const kindOf = (end: string) => kinds.find(({ members }) => members.some(({ name }) => name === end));
	const allowed = new Map<string, { readonly name: string; readonly ends: string[]; readonly values: RawMap }>();
	for (const { path, between } of lab.graph.edges) {
		if (path[0] !== "links" || !between.some(kindOf)) continue;
		const { between: _, ...values } = asMap(rawAt(lab.data, path));
		const link = { name: between.join(" – "), ends: between.map((end) => kindOf(end)?.id ?? end), values };
		const key = link.ends.toSorted().join();
		const first = allowed.get(key) ?? link;
		if (!isSameValue(first.values, values))
			refuse(`The links ${first.name} and ${link.name} join the same kinds of node. Give them the same settings.`);
		allowed.set(key, first);
	}
	return [...allowed.values()].map(({ ends, values }) => ({ between: ends, ...values }));
}

/** The regions of the lab's machines, and those that it leaves empty. */
function allowedRegions({ plan, nodes, machines }: DividedLab): readonly string[] {
	const homeless = machines.filter(({ region }) => region === undefined);
	if (homeless.length === machines.length) return [];
	if (homeless[0] !== undefined)
		refuse(`${homeless[0].name} is in no region, unlike other machines. Move it into one, or make it given.`);
	const hasAny = (name: string, list: readonly Vertex[]): boolean => list.some(({ region }) => region === name);
	return plan.regions.filter((name) => hasAny(name, machines) || !hasAny(name, nodes));
}

function designSection(form: TaskForm): RawMap {
	const regions = allowedRegions(form.lab);
	const section = {
		budget: Number(form.budget.value),
		given: ticked(form.given).flatMap(({ nodes }) => nodes.map(({ name }) => name)),
		...(regions.length > 0 && { regions }),
		parts: form.kinds.map(({ id, title, cost, template }) => ({
			id,
			title: asLabText(title.value),
			cost: Number(cost.value),
			node: withStartValues(form, template),
		})),
		settings: form.openSettings,
		links: allowedLinks(form),
		faults: selectedFaults(form).map(({ sentence, commands }) => ({
			shows: asLabText(sentence.value.trim()),
			commands,
		})),
		randomDelay: formatDurationUs(form.times.randomDelayUs),
	};
	const [issue] = designSchema.safeParse(section).error?.issues ?? [];
	return issue === undefined ? section : refuse(`Check the ${String(issue.path[0])} of the task: ${issue.message}.`);
}

/** The scenario's requests to given nodes. Its other commands are faults and their repairs. */
function workloadOf(lab: DividedLab, plan: Plan): readonly string[] {
	return plan.story
		.filter(({ line }) => parseRule(line, plan).template.kind === "ask")
		.map(({ atUs, line }) => `${formatDurationUs(atUs)} ${line}`)
		.filter((line) => !findReferences({ scenario: [line] }, []).some(({ target }) => namesMachine(lab, target)));
}

function checksOf(
	{ times, checks, span, servedPercent, limit }: TaskForm,
	services: readonly ServiceInfo[],
): readonly RawMap[] {
	const { durationUs, faultAtUs, randomDelayUs } = times;
	const fromUs = faultAtUs + randomDelayUs;
	const remainingUs = durationUs - fromUs;
	const limitUs = tryParseDurationUs(limit.value);
	if (limitUs === undefined || limitUs <= 0 || limitUs >= remainingUs)
		refuse(
			`The time limit must be more than 0 and less than ${formatDurationText(remainingUs)}, because the run ends then.`,
		);
	const served = `answered ${Number(servedPercent.value)}% of ${span?.name} within ${formatDurationUs(limitUs)} after ${formatDurationUs(fromUs)}`;
	const servedId = freeName("users-served", (name) => ticked(checks).some(({ id }) => id === name));
	return [
		{ id: servedId, expression: served, shows: checkSentence(served, services) },
		...ticked(checks).map(({ id, expression, label }) => ({ id, expression, shows: label })),
	];
}

/** Has no position, and names a setting by its label, because the teacher never sees the generated files. */
function describeProblem({ services }: DividedLab, { message, cause }: LabProblem): string {
	if (cause === undefined || !("key" in cause)) return message;
	const settings = services.flatMap(({ settings = [] }) => settings).filter(({ key }) => key === cause.key);
	const [label, otherLabel] = new Set(settings.map((setting) => setting.label));
	if (label === undefined || otherLabel !== undefined) return message;
	return cause.requirement === undefined ? `“${label}”: ${cause.reason}` : `“${label}” must be ${cause.requirement}`;
}

export type Services = readonly (ServiceInfo & ServiceProfile)[];

export const catalogueOf = (services: Services): Catalogue =>
	services.map((service) => ({ ...service, invariants: undefined, endInvariants: endInvariantsOf(service) }));

/** @throws QuorateError `usage` with what the teacher should change; `lab-invalid` if the lab has errors */
export function deriveTask(
	{ id, labText, edits, design }: TaskSource,
	services: Services,
): DerivedTask & { readonly form: TaskForm } {
	const form = fillTaskForm(readModelLab(labText, catalogueOf(services)), edits);
	requireComplete(form);
	const { lab } = form;
	const refuseProblems = (heading: string, problems: readonly LabProblem[]): void => {
		const reasons = new Set(problems.map((problem) => describeProblem(lab, problem)));
		if (reasons.size > 0) refuse([heading, ...reasons].join("\n"));
	};
	const compile = (text: string, heading: string): Plan => {
		try {
			return compileLab({ text, fileName: "lab.yaml", services }).plan;
		} catch (error) {
			if (error instanceof LabProblemsError) refuseProblems(heading, error.problems);
			throw error;
		}
	};
	const title = form.title.value.trim();
	const goal = form.goal.value.trim();
	const timing = { ...durationOf(form), ...pick(lab.data, ["exploreRaces"]) };
	const head = { format: 1, id, title: asLabText(title), shows: asLabText(goal), ...timing };
	const leftOut = form.kinds.flatMap(({ members, startCount }) => members.slice(Number(startCount.value)));
	const startNodes = lab.nodes.filter((node) => !leftOut.includes(node));
	const model = formatLab({ ...head, ...networkOf(lab, lab.nodes) });
	const task = formatLab({
		...head,
		...networkOf(lab, startNodes, (node) => withStartValues(form, node)),
		scenario: workloadOf(lab, compile(labText, "The lab has errors.")),
		checks: checksOf(form, services),
		design: designSection(form),
	});
	const plan = compile(task, "The starting design cannot run with these values and this number of machines.");
	const unfit = "This lab does not fit the rules of a design task.";
	refuseProblems(unfit, findTaskProblems(task, plan, services));
	refuseProblems(unfit, reviewDesign(readTask(task), design ?? model, services).problems);
	compile(composeDesign({ task, design: design ?? model }), unfit);
	return { title, goal, task, model, form };
}
