/**
 * A design task is a lab with a `design` section, and a design is a lab with only a cluster. See
 * docs/reference/design-tasks.md. Pure.
 */
import { Document, isCollection, visit } from "yaml";
import { asMap, type PlainMap, type PlainValue } from "../encoding/plain-value.ts";
import { QuorateError } from "../errors.ts";
import { type DefaultLab, readWithDefaults } from "../lab/compile.ts";
import type { DesignFile } from "../lab/design-section.ts";
import { valueAt } from "../lab/shape.ts";
import { buildTopology, type Topology } from "../lab/topology.ts";
import { globMatches } from "../plan/plan-index.ts";
import { detachFiles, withoutFiles } from "../program/attached-files.ts";

export const designFileName = "design.yaml";
export const designTasksPage = "docs/reference/design-tasks.md";

export type DesignPart = DesignFile["parts"][number];

export interface Cluster extends DefaultLab {
	readonly topology: Topology;
	/** Its syntax and its values are valid, so no entry is left out. */
	readonly isWellFormed: boolean;
}

export interface DesignTask extends Cluster {
	readonly rules: DesignFile;
}

/** Leaves out the invalid entries, and collects their problems in `source`. */
export function readCluster(text: string, fileName: string): Cluster {
	const lab = readWithDefaults(text, fileName);
	const isWellFormed = lab.source.problems.count === 0;
	return { ...lab, isWellFormed, topology: buildTopology(lab.source, { ...lab.sections, linkOverrides: [] }) };
}

/** A lesson derives its progress, and with it the starting design, after every edit. */
let lastRead: { readonly text: string; readonly task: DesignTask } | undefined;

/** @throws QuorateError `lab-invalid` */
export function readTask(text: string): DesignTask {
	if (lastRead?.text === text) return lastRead.task;
	const cluster = readCluster(text, "lab.yaml");
	cluster.source.problems.throwIfAny();
	const rules = cluster.sections.design;
	if (rules === undefined)
		throw new QuorateError("lab-invalid", "The lab of a design task needs a design section", {
			manualPage: designTasksPage,
		});
	lastRead = { text, task: { ...cluster, rules } };
	return lastRead.task;
}

export function isGiven({ rules, topology }: DesignTask, name: string): boolean {
	const isInTask = topology.nodes.some(({ plan }) => plan.name === name);
	return isInTask && rules.given.some((pattern) => globMatches(pattern, name));
}

export function isOpenSetting(
	{ rules }: DesignTask,
	{ service, key }: { readonly service: string; readonly key: string },
): boolean {
	return rules.settings?.includes(`${service}.${key}`) === true;
}

/** The keys of a new node of this part, as the task writes them. */
export function partTemplate({ rules, data }: DesignTask, partId: string): PlainMap {
	const index = rules.parts.findIndex(({ id }) => id === partId);
	return asMap(valueAt(data, ["design", "parts", index, "node"]) as PlainValue | undefined);
}

export const costOf = ({ cost = 1 }: DesignPart): number => cost;

const headKeys = ["format", "id", "version", "title", "shows", "duration", "exploreRaces"];
const clusterKeys = ["regions", "switches", "nodes", "links"];
const workloadKeys = ["scenario", "story", "checks"];

export const pick = (data: PlainMap, keys: readonly string[]): PlainMap =>
	Object.fromEntries(Object.entries(data).filter(([key]) => keys.includes(key)));

/** Of a section's value in the YAML tree: below the document, its map and the section's pair. */
const sectionDepth = 3;

export function formatLab(data: PlainMap): string {
	const document = new Document(data, { aliasDuplicateObjects: false });
	visit(document, {
		Seq(_, list, ancestors) {
			list.flow = ancestors.length > sectionDepth && !list.items.some(isCollection);
		},
	});
	return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}

/**
 * @param includesChecks adds the task's workload and checks, so that `quorate run` shows how the design does
 * @throws QuorateError `lab-invalid`
 */
export function startingDesign(taskText: string, { includesChecks = false } = {}): string {
	const keys = [...headKeys, ...clusterKeys, ...(includesChecks ? workloadKeys : [])];
	return formatLab(pick(readTask(taskText).data, keys));
}

interface Composition {
	readonly task: string;
	readonly design: string;
	/** Lines to add to the scenario. The run screen would show other added commands as the student's own. */
	readonly faults?: readonly string[];
}

/**
 * The design's cluster, with everything else from the task. Does not review the design.
 * @throws QuorateError `lab-invalid`
 */
export function composeDesign({ task, design, faults = [] }: Composition): string {
	const { data, sections } = readTask(task);
	// The parameters are resolved, so free play cannot set them.
	const { parameters: _, ...freePlay } = asMap(data.freePlay);
	const lab = {
		...pick(data, headKeys),
		...pick(readWithDefaults(withoutFiles(design), designFileName).data, clusterKeys),
		scenario: [...sections.story.map(({ value }) => value), ...faults],
		...pick(data, ["checks"]),
		freePlay,
		design: { ...asMap(data.design), given: givenNames(readTask(task)) },
	};
	return withTaskPrograms({ task, lab: formatLab(lab) });
}

/** In a composed lab, a pattern could also match the student's machines, which would then never fail. */
function givenNames(task: DesignTask): readonly string[] {
	return task.topology.nodes.map(({ plan }) => plan.name).filter((name) => isGiven(task, name));
}

/** Another lab with the task's program files and its version of the sandbox. */
export const withTaskPrograms = ({ task, lab }: { readonly task: string; readonly lab: string }): string =>
	withoutFiles(lab) + task.slice(detachFiles(task).text.length);
