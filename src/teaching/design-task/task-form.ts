/**
 * The form with which a teacher makes a design task. Only the teacher's edits are stored, so the other fields follow the
 * lab when it changes. Pure.
 */

import { freeName } from "../../lab-editor/edits/free-name.ts";
import type { Vertex } from "../../lab-editor/lab-graph.ts";
import { asList, asText, isSameValue, type RawMap } from "../../lab-editor/raw-data.ts";
import type { Check } from "../../shared/check/check.ts";
import { parseCheck } from "../../shared/check/check-grammar.ts";
import { mergeMeasures, type ServiceSpan } from "../../shared/check/service-measures.ts";
import { joinWithAnd } from "../../shared/command/wording.ts";
import { writtenWords } from "../../shared/command/written-line.ts";
import { namesNodes } from "../../shared/lab/service-calls.ts";
import { clientRoles } from "../../shared/plan/client-roles.ts";
import { GrammarError } from "../../shared/text/scanner.ts";
import { formatDurationUs } from "../../shared/units.ts";
import {
	checkWithRoles,
	type DividedLab,
	type ModelLab,
	nodeTemplate,
	type ServiceSetting,
	valuesOfSetting,
	withoutSettings,
} from "./model-lab.ts";
import { type TaskEdits, taskLimits } from "./task-edits.ts";
import {
	labFaults,
	type OfferedFault,
	preludeUsFor,
	standardFaults,
	type TaskTimes,
	taskTimes,
} from "./task-faults.ts";

export interface TaskField {
	readonly key: string;
	readonly value: string;
}

export interface Tick {
	readonly key: string;
	readonly id: string;
	readonly label: string;
	readonly isTicked: boolean;
}

/** The value that students start with. Empty text stands for the service's default, until a test fills it. */
type StartValue = TaskField & ServiceSetting & { readonly modelValues: readonly string[] };

/** Machines that differ only in name, place and open settings. */
interface MachineKind {
	readonly id: string;
	readonly template: RawMap;
	readonly members: Vertex[];
}

export type TaskFault = Tick & OfferedFault & { readonly sentence: TaskField; readonly isListed: boolean };

export interface TaskForm extends Record<"title" | "goal" | "budget" | "servedPercent" | "limit", TaskField> {
	readonly lab: DividedLab;
	readonly given: readonly (Tick & { readonly nodes: readonly Vertex[] })[];
	readonly kinds: readonly (MachineKind & Record<"title" | "cost" | "startCount", TaskField>)[];
	readonly modelCost: number;
	readonly settings: readonly (Tick & { readonly title: string })[];
	readonly openSettings: readonly string[];
	readonly startValues: readonly StartValue[];
	/** Some settings are open, and the lab has the default of each. */
	readonly hasDefaults: boolean;
	/** The lab's own come first. */
	readonly faults: readonly TaskFault[];
	readonly times: TaskTimes;
	readonly checks: readonly (Tick & { readonly expression: string })[];
	/** The kinds of request that the given nodes make. */
	readonly spans: readonly ServiceSpan[];
	readonly span: ServiceSpan | undefined;
}

export const ticked = <Item extends Tick>(ticks: readonly Item[]): readonly Item[] =>
	ticks.filter(({ isTicked }) => isTicked);

/** In the order of the task. The first fault is a level of its own, so the lab's harder ones come last. */
export const selectedFaults = ({ faults }: Pick<TaskForm, "faults">): readonly TaskFault[] =>
	ticked(faults).toSorted((a, b) => Number(a.origin === "lab") - Number(b.origin === "lab"));

/** Changes with everything that decides whether a design passes. Wording, costs and the starting design do not. */
export function testInputsOf(form: TaskForm): string {
	const { id: _id, title: _title, shows: _shows, ...lab } = form.lab.data;
	const ticks = ticked<Tick>([...form.given, ...form.settings, ...form.faults, ...form.checks]).map(({ key }) => key);
	const inputs = [lab, ticks, form.span?.name, form.servedPercent, form.limit];
	return JSON.stringify(inputs, (key, value) => (key === "position" ? undefined : value));
}

/** Of the similar design in which all open settings are empty. */
export const defaultsId = "default values";
const scalarKinds = ["choice", "duration", "integer", "number"];
/** Leaves room for further faults, and keeps the test short. */
const defaultLabFaultsMax = 4;
const placeholders = ["machine", "region", "link"];
const defaultGoal = "Change the design so that its users are still served after each fault. Stay within the budget.";

function findKinds(lab: DividedLab, openSettings: readonly string[]): readonly MachineKind[] {
	const kinds: MachineKind[] = [];
	const fixedNames = lab.graph.vertices.filter((vertex) => !lab.machines.includes(vertex)).map(({ name }) => name);
	const isTaken = (name: string): boolean =>
		[...placeholders, ...fixedNames, ...kinds.map(({ id }) => id)].includes(name);
	for (const machine of lab.machines) {
		const template = withoutSettings(nodeTemplate(lab, machine), openSettings);
		const kind = kinds.find((other) => isSameValue(other.template, template));
		// New machines are named after the id, and so continue the lab's own series.
		const series = machine.name.replace(/[-_]?\d+$/, "");
		const isNamedAfterRegion = machine.region !== undefined && series.includes(machine.region);
		const stem = (isNamedAfterRegion ? machine.role : series).toLowerCase().replaceAll("_", "-");
		if (kind === undefined) kinds.push({ id: freeName(stem, isTaken), template, members: [machine] });
		else kind.members.push(machine);
	}
	return kinds;
}

const servicesOn = (lab: ModelLab, nodes: readonly Vertex[]): ModelLab["services"] =>
	lab.services.filter(({ name }) => nodes.some(({ services }) => services.includes(name)));

function kindTitle(lab: ModelLab, { id, members }: MachineKind): string {
	return joinWithAnd(servicesOn(lab, members).map(({ name, title = name }) => title)) || id;
}

function defaultTitle(lab: ModelLab, kind: MachineKind, kinds: readonly MachineKind[]): string {
	const title = kindTitle(lab, kind);
	return kinds.some((other) => other !== kind && kindTitle(lab, other) === title) ? `${title} (${kind.id})` : title;
}

/** Whether a selected fault cuts a machine's links to its own kind, which a design with only one does not have. */
export function needsTwo({ id, members }: MachineKind, faults: readonly TaskFault[]): boolean {
	const ownLinks = new RegExp(`<(other )?${id}> (-> )?role:${members[0]?.role}( |$)`);
	return ticked(faults).some(({ commands }) => commands.some((line) => ownLinks.test(line)));
}

/** The standard faults that are selected by default cover this. */
function isSingleCrash({ commands }: OfferedFault): boolean {
	const [, verb, target = "", next = "for"] = commands.flatMap(writtenWords);
	const isOneMachine = target.startsWith("<") && target !== "<region>" && next === "for";
	return commands.length === 1 && verb === "crash" && isOneMachine;
}

/** A cluster keeps half of its members, because its settings may ask for more than one. */
function defaultStartCount(lab: ModelLab, { members }: MachineKind): number {
	const isPair = servicesOn(lab, members).some(({ name, needs }) =>
		needs?.requires?.some(({ service, atBoot }) => service === name && atBoot === "twoNodes"),
	);
	if (isPair) return members.length;
	const isCluster = servicesOn(lab, members).some(({ needs }) => needs?.isCluster);
	return isCluster ? Math.max(1, Math.floor(members.length / 2)) : 1;
}

/** Goals and rules about the end presume the lab's own faults: a machine that stays down never catches up. */
function isSafetyRule({ plan, services }: ModelLab, { subject }: Check): boolean {
	if (subject.kind !== "invariant") return subject.kind === "programErrors";
	return !services.some(({ endInvariants }) => endInvariants?.some((name) => name === plan.names[subject.name]));
}

/** The lab cannot be expected to survive the crash of the only node with a service. */
const isSole = ({ nodes }: ModelLab, node: Vertex): boolean =>
	node.services.some((name) => nodes.every((other) => other === node || !other.services.includes(name)));

/** Leaves out the checks that single out a machine or wait for a scripted fault. */
function usableChecks(lab: DividedLab) {
	return lab.description.checks.flatMap(({ id, shows, expression: written }) => {
		const expression = checkWithRoles(lab, written);
		if (expression === undefined) return [];
		try {
			const check = parseCheck(expression, lab.plan);
			const needsFault = [check.when.from, check.when.to].some((at) => at.kind === "event" && at.word !== "fact");
			return needsFault ? [] : [{ id, label: shows, expression, isRule: isSafetyRule(lab, check) }];
		} catch (error) {
			if (!(error instanceof GrammarError)) throw error;
			// The outline lacks the names that depend on a setting. The compiler decides.
			return [{ id, label: shows, expression, isRule: false }];
		}
	});
}

/** Students can start with the default of an open setting, so a required one cannot be open. */
function offeredSettings({ services }: ModelLab) {
	return services.flatMap(({ name, title = name, settings = [] }) =>
		settings
			.filter((setting) => !setting.isRequired && !namesNodes(setting) && setting.type.kind !== "serverWeights")
			.map((setting) => ({ id: `${name}.${setting.key}`, label: setting.label, title, serviceName: name, setting })),
	);
}

/** Those that the lab checks come first, because its workload is sure to have them. */
function offeredSpans(lab: ModelLab, given: readonly Vertex[], edits: TaskEdits): ModelLab["spans"] {
	const services = servicesOn(lab, given);
	const words = [edits.span, ...lab.description.checks.flatMap(({ expression }) => expression.split(/\s+/))];
	const own = mergeMeasures(services).spans;
	const checked = lab.spans.filter(
		(span) =>
			words.includes(span.name) && (own.includes(span) || services.some(({ names }) => names?.includes(span.name))),
	);
	// Only a check shows that the lab has the setting that such a span needs.
	return [...new Set([...checked, ...own.filter(({ onlyWith }) => onlyWith === undefined)])];
}

export function fillTaskForm(model: ModelLab, edits: TaskEdits): TaskForm {
	const field = (key: string, usual: string | number): TaskField => ({ key, value: String(edits[key] ?? usual) });
	const tick = <Item extends Pick<Tick, "id" | "label">>(list: string, item: Item, isUsual: boolean): Item & Tick => {
		const key = `${list} ${item.id}`;
		return { ...item, key, isTicked: (edits[key] ?? isUsual) === true };
	};
	const given = [...Map.groupBy(model.nodes, ({ template }) => template)].map(([id, nodes]) => {
		const isClient =
			nodes.some(({ role }) => clientRoles.includes(role)) ||
			mergeMeasures(servicesOn(model, nodes)).spans.some((span) => span.isRequest);
		return tick(
			"given",
			{ id, label: id.replace("{n}", "*"), nodes },
			isClient || nodes.some((node) => isSole(model, node)),
		);
	});
	const lab = { ...model, machines: given.flatMap(({ nodes, isTicked }) => (isTicked ? [] : nodes)) };
	const settings = offeredSettings(lab).map((setting) => tick("setting", setting, false));
	const openSettings = ticked(settings).map(({ id }) => id);
	const titledKinds = findKinds(lab, openSettings).map((kind, _, all) => ({
		...kind,
		title: field(`title ${kind.id}`, defaultTitle(lab, kind, all)),
	}));
	const titles = titledKinds.map(({ id, title, members }) => ({ id, title: title.value, members }));
	const toField = (fault: OfferedFault, isUsual: boolean): TaskFault => ({
		...tick("fault", fault, isUsual),
		sentence: field(`sentence ${fault.id}`, fault.label),
		isListed: fault.origin !== "rare" || `sentence ${fault.id}` in edits,
	});
	const offered = labFaults(lab, titles, edits);
	const usual = offered.filter((fault) => !isSingleCrash(fault)).slice(0, defaultLabFaultsMax);
	const ownFaults = offered.map((fault) => toField(fault, usual.includes(fault)));
	const { durationUs } = lab.description;
	const times = taskTimes(durationUs, preludeUsFor(ticked(ownFaults), durationUs));
	const faults = [
		...ownFaults,
		...standardFaults(lab, titles, times).map((fault) => toField(fault, ["crash", "restart"].includes(fault.id))),
	];
	const kinds = titledKinds.map((kind) => ({
		...kind,
		cost: field(`cost ${kind.id}`, 1),
		startCount: field(`start ${kind.id}`, Math.max(defaultStartCount(lab, kind), needsTwo(kind, faults) ? 2 : 1)),
	}));
	const modelCost = kinds.reduce((sum, { cost, members }) => sum + Number(cost.value) * members.length, 0);
	const spans = offeredSpans(
		lab,
		ticked(given).flatMap(({ nodes }) => nodes),
		edits,
	);
	const startValues = ticked(settings)
		.filter(({ setting }) => scalarKinds.includes(setting.type.kind))
		.map((open) => ({
			...open,
			...field(`value ${open.id}`, ""),
			modelValues: valuesOfSetting(asList(lab.data.nodes), open),
		}));
	const atDefault = startValues.filter((open) => open.modelValues.join() === asText(open.setting.default));
	return {
		lab,
		title: field("title", `Design: ${lab.description.title}`.slice(0, taskLimits.titleChars)),
		goal: field("goal", defaultGoal),
		given,
		kinds,
		modelCost,
		budget: field("budget", modelCost),
		settings,
		openSettings,
		startValues,
		hasDefaults: atDefault.length > 0 && atDefault.length === openSettings.length,
		faults,
		times,
		checks: usableChecks(lab).map((check) => tick("check", check, check.isRule)),
		spans,
		span: spans.find(({ name }) => name === edits.span) ?? spans[0],
		servedPercent: field("served", 100),
		limit: field("limit", formatDurationUs(times.limitUsDefault)),
	};
}
