/** Finds the part of a task that each machine of a design is, and how a node differs from its template. Pure. */
import { canonicalJson } from "../encoding/canonical-json.ts";
import type { PlainMap, PlainValue } from "../encoding/plain-value.ts";
import { toClockModel, toDiskPlan } from "../lab/hardware-settings.ts";
import type { Path } from "../lab/problems.ts";
import type { Setting } from "../lab/settings.ts";
import { bootDelayUsDefault, type DraftNode, substituteNumber, type Topology } from "../lab/topology.ts";
import { repairConfig } from "../lab/value-repair.ts";
import { normaliseDashes, normaliseQuantity } from "../text/typed-text.ts";
import { tryParseDurationUs } from "../units.ts";
import { costOf, type DesignPart, type DesignTask, isGiven, isOpenSetting } from "./task.ts";

export interface ConfigurableService {
	readonly name: string;
	readonly settings?: readonly Setting[] | undefined;
}

export interface ReviewContext {
	readonly task: DesignTask;
	readonly services: readonly ConfigurableService[];
}

/** A change to something that the task fixes. */
export interface Violation {
	readonly path: Path;
	readonly message: string;
}

export interface Machine {
	readonly name: string;
	readonly region: string | undefined;
	/** The closest one with the same services, if there is any. */
	readonly part: DesignPart | undefined;
	/** Of its entry in the file. */
	readonly path: Path;
	/** How it differs from its part. */
	readonly violations: readonly Violation[];
}

type Template = DesignPart["node"] & { readonly spare?: number | undefined };
type ServiceEntry = NonNullable<Template["services"]>[number];

export const isSameData = (a: unknown, b: unknown): boolean => canonicalJson(a ?? null) === canonicalJson(b ?? null);

/** The compiler accepts another case and long dashes. */
export const serviceNameOf = ({ service }: ServiceEntry): string => normaliseDashes(service).toLowerCase();

const servicesOf = ({ services = [] }: Template): readonly string[] =>
	services.map((entry) => `${serviceNameOf(entry)} ${entry.judge === true}`).sort();

const runsSameServices = (a: Template, b: Template): boolean => isSameData(servicesOf(a), servicesOf(b));

const fixedProperties: readonly (readonly [key: string, noun: string, read: (node: Template) => unknown])[] = [
	["role", "role", ({ role = "node" }) => role],
	["spare", "number of spares", ({ spare = 0 }) => spare],
	["cores", "number of cores", ({ cores = 1 }) => cores],
	["bootDelay", "boot delay", ({ bootDelay = bootDelayUsDefault }) => bootDelay],
	["clock", "clock", ({ clock }) => toClockModel(clock)],
	["disk", "disk", ({ disk }) => toDiskPlan(disk)],
];

/** `0.5s` and `500ms` are the same value, and so are a default and no value. */
function effectiveValue(written: PlainValue | undefined, setting: Setting | undefined): unknown {
	const value = written ?? setting?.default;
	if (typeof value !== "string") return value;
	const quantity = normaliseQuantity(value);
	if (setting?.type.kind === "number") return quantity;
	return setting?.type.kind === "duration" ? (tryParseDurationUs(quantity) ?? value) : value;
}

function compareSettings(node: DraftNode, template: Template, { task, services }: ReviewContext): Violation[] {
	return (node.entry.value.services ?? []).flatMap((entry, index) => {
		const service = serviceNameOf(entry);
		const settings = services.find(({ name }) => name === service)?.settings ?? [];
		const read = (config: unknown): PlainMap =>
			repairConfig(substituteNumber((config ?? {}) as PlainMap, node.number) as PlainMap, settings, undefined);
		const actual = read(entry.config);
		const expected = read(template.services?.find((other) => serviceNameOf(other) === service)?.config);
		return Object.keys({ ...expected, ...actual }).flatMap((key) => {
			if (isOpenSetting(task, { service, key })) return [];
			const setting = settings.find((candidate) => candidate.key === key);
			const ownValue = (config: PlainMap): PlainValue | undefined =>
				Object.hasOwn(config, key) ? config[key] : undefined;
			if (isSameData(effectiveValue(ownValue(actual), setting), effectiveValue(ownValue(expected), setting))) return [];
			const value = ownValue(expected) ?? setting?.default;
			const valueText = typeof value === "object" ? JSON.stringify(value) : String(value ?? "unset");
			return {
				path: [...node.entry.path, "services", index, "config", key],
				message: `The task fixes the setting “${key}” of ${node.plan.name}: it must stay ${valueText}.`,
			};
		});
	});
}

/** Compares everything except the name and the place. */
export function compareNode(node: DraftNode, template: Template, context: ReviewContext): readonly Violation[] {
	const { value: file, path } = node.entry;
	const fixed = (key: string, noun: string): Violation => ({
		path: [...path, key],
		message: `The task fixes the ${noun} of ${node.plan.name}.`,
	});
	if (!runsSameServices(file, template)) return [fixed("services", "services")];
	const changed = fixedProperties.filter(([, , read]) => !isSameData(read(file), read(template)));
	return [...changed.map(([key, noun]) => fixed(key, noun)), ...compareSettings(node, template, context)];
}

function matchPart(node: DraftNode, context: ReviewContext): Pick<Machine, "part" | "violations"> {
	const { parts } = context.task.rules;
	const [closest] = parts
		.filter((part) => runsSameServices(part.node, node.entry.value))
		.map((part) => ({ part, violations: compareNode(node, part.node, context) }))
		.sort((a, b) => a.violations.length - b.violations.length);
	if (closest !== undefined) return closest;
	const titles = parts.map(({ title }) => title).join(", ");
	const message = `${node.plan.name} is not one of the task's parts, which are: ${titles}.`;
	return { part: undefined, violations: [{ path: [...node.entry.path, "name"], message }] };
}

/** The nodes that the task does not give. */
export function listMachines({ nodes, regions }: Topology, context: ReviewContext): readonly Machine[] {
	return nodes
		.filter(({ plan }) => !isGiven(context.task, plan.name))
		.map((node) => ({
			name: node.plan.name,
			region: regions[node.plan.region],
			path: node.entry.path,
			...matchPart(node, context),
		}));
}

export const totalCost = (machines: readonly Machine[]): number =>
	machines.reduce((sum, { part }) => sum + (part === undefined ? 0 : costOf(part)), 0);
