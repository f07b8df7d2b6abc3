/**
 * A trial is one run for a question. It has a lab of its own, which is derived from the user's: without the scenario and
 * the checks, and with a variant that holds all changes. So the window can open a trial like any other run.
 */
import { stringify } from "yaml";
import type { EventObserver } from "../../../core/log-sink.ts";
import { compile, type LabText } from "../../../engine/run/lab-text.ts";
import { registry } from "../../../os/registry.ts";
import type { MeasureName, OfferedQuestion, QuestionKind, QuestionOf } from "../../../shared/batch/question.ts";
import { asMap, type PlainMap, type PlainValue } from "../../../shared/encoding/plain-value.ts";
import { required } from "../../../shared/errors.ts";
import { hasCardValues } from "../../../shared/lab/card-section.ts";
import type { LabOverrides } from "../../../shared/lab/compile.ts";
import { groupNumbers } from "../../../shared/lab/group-numbers.ts";
import { readLabSource } from "../../../shared/lab/lab-source.ts";
import { type ParameterValue, substitute } from "../../../shared/lab/parameters.ts";
import type { NodePlan, Plan } from "../../../shared/plan/plan.ts";
import { withoutFiles } from "../../../shared/program/attached-files.ts";
import { formatDurationUs } from "../../../shared/units.ts";

/** Entries of a lab file, with its parameters substituted. */
export interface Cluster {
	readonly nodes: readonly PlainMap[];
	readonly links: readonly PlainMap[];
	/** As in a variant. Later ones take precedence. */
	readonly serviceChanges: readonly PlainMap[];
	readonly linkChanges: readonly PlainMap[];
	readonly drawing?: PlainValue | undefined;
}

export type BaseOverrides = Pick<LabOverrides, "variant" | "parameters" | "freePlay" | "exploreRaces">;

/** The user's lab, with the settings of their run. */
export interface BaseLab {
	readonly lab: LabText;
	readonly plan: Plan;
	readonly data: PlainMap;
	readonly cluster: Cluster;
}

export interface Trial {
	readonly title: string;
	readonly cluster: Cluster;
	readonly story: readonly string[];
	readonly durationUs: number;
}

export interface Probe<Kind extends QuestionKind> extends EventObserver {
	/** Set if the run need not last its whole duration, to a time at least a second ahead. */
	readonly endUs?: number | undefined;
	read(): { readonly [name in MeasureName<Kind>]: number | null };
}

/** How a question is measured. */
export interface Method<Kind extends QuestionKind> {
	/** @returns null if the question does not fit the lab */
	offer(base: BaseLab): (OfferedQuestion & { readonly question: QuestionOf<Kind> }) | null;
	trial(base: BaseLab, question: QuestionOf<Kind>, run: { readonly count: number; readonly seed: number }): Trial;
	/** @param plan of the trial */
	probe(plan: Plan): Probe<Kind>;
}

const variantId = "measured";

const mapsIn = (value: PlainValue | undefined): readonly PlainMap[] => (Array.isArray(value) ? value.map(asMap) : []);

/** @throws as `compile` */
export function readBaseLab(lab: LabText, { variant, parameters, freePlay, exploreRaces }: BaseOverrides): BaseLab {
	const overrides = { variant, parameters, freePlay, exploreRaces };
	const { plan, description } = compile(lab, registry, overrides);
	const source = readLabSource(lab.text, lab.fileName);
	const values = new Map(Object.entries(plan.parameters) as [string, ParameterValue][]);
	const data = asMap(substitute(source, source.data, [], values));
	const usesCard = hasCardValues(values, description.cardValues ?? {});
	const changes = [
		...(overrides.freePlay === true ? [asMap(data.freePlay), usesCard ? asMap(data.card) : {}] : []),
		...mapsIn(data.variants).filter(({ id }) => id === plan.variant),
	];
	const cluster = {
		nodes: mapsIn(data.nodes),
		links: mapsIn(data.links),
		serviceChanges: changes.flatMap(({ services }) => mapsIn(services)),
		linkChanges: changes.flatMap(({ links }) => mapsIn(links)),
		drawing: data.drawing,
	};
	return { lab, plan, data, cluster };
}

export function trialLab(
	{ lab, plan, data }: BaseLab,
	{ title, cluster, story, durationUs }: Trial,
): { readonly lab: LabText; readonly overrides: LabOverrides } {
	const { format, id, version, shows, regions, switches } = data;
	const { nodes, links, serviceChanges, linkChanges, drawing } = cluster;
	const file = {
		...{ format, id, version, title: plan.title, shows, duration: formatDurationUs(durationUs) },
		...{ exploreRaces: plan.exploreRaces, regions, switches, nodes, links, drawing },
		variants: [{ id: variantId, title, services: serviceChanges, links: linkChanges }],
	};
	const files = lab.text.slice(withoutFiles(lab.text).replace(/\n# sandbox version \d+$/, "").length);
	const text = stringify(file, { aliasDuplicateObjects: false }) + files;
	return { lab: { ...lab, text, guide: "" }, overrides: { variant: variantId, story } };
}

export const runsService = ({ services }: Pick<NodePlan, "services">, name: string): boolean =>
	services.some(({ service }) => service === name);

export function configOf({ name, services }: Pick<NodePlan, "name" | "services">, wanted: string): PlainValue {
	return required(
		services.find(({ service }) => service === wanted),
		`${name} runs ${wanted}`,
	).config;
}

/** The names of the nodes of one entry of `nodes`. */
export function namesOf({ name, count, skip }: PlainMap): readonly string[] {
	const numbers = groupNumbers(Number(count ?? 1), Array.isArray(skip) ? skip.map(Number) : []);
	return numbers.map((number) => String(name).replace("{n}", String(number)));
}

/** Few patterns that match these names and none of the others, because a variant can have only 100 changes. */
export function patternsFor(names: readonly string[], all: readonly string[]): readonly string[] {
	const wanted = new Set(names);
	const others = all.filter((name) => !wanted.has(name));
	const patternOf = (name: string): string => {
		for (let length = 1; length <= name.length; length++) {
			const prefix = name.slice(0, length);
			if (!others.some((other) => other.startsWith(prefix))) return `${prefix}*`;
		}
		return name;
	};
	return [...new Set(names.map(patternOf))];
}

/** The changes that give a service these settings on every node of the lab file that runs it. */
export function changeAll({ plan, cluster }: BaseLab, service: string, config: PlainMap): readonly PlainMap[] {
	const written = new Set(cluster.nodes.flatMap(namesOf));
	const isUsed = plan.nodes.some((node) => written.has(node.name) && runsService(node, service));
	return isUsed ? [{ nodes: "*", service, config }] : [];
}

/** Stops the lines that the lab's shells type themselves. */
export const silenceShells = (base: BaseLab): readonly PlainMap[] =>
	changeAll(base, "shell", { lines: null, routine: null, endless: null });

/**
 * The machines with a service, and the entries that switch on enough of them. Spares are used only if the others are too
 * few, and then in all runs, so that the runs differ only in their count.
 */
export function takeMachines(
	{ plan, cluster }: BaseLab,
	isMachine: (node: NodePlan) => boolean,
	countMax: number,
): { readonly machines: readonly NodePlan[]; readonly nodes: readonly PlainMap[] } {
	const written = new Set(cluster.nodes.flatMap(namesOf));
	const all = plan.nodes.filter((node) => written.has(node.name) && isMachine(node));
	const running = all.filter(({ startsOff }) => startsOff !== true);
	if (countMax <= running.length) return { machines: running, nodes: cluster.nodes };
	const names = new Set(all.map(({ name }) => name));
	const switchOn = (entry: PlainMap): PlainMap => {
		const { spare: _spare, ...others } = entry;
		return namesOf(entry).some((name) => names.has(name)) ? others : entry;
	};
	const spares = all.filter(({ startsOff }) => startsOff === true);
	return { machines: [...running, ...spares], nodes: cluster.nodes.map(switchOn) };
}
