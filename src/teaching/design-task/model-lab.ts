/** A lab as the model design of a task: without parameters, and with roles in place of the names of machines. Pure. */

import { findReferences } from "../../lab-editor/edits/references.ts";
import { type LabGraph, readGraph, type Vertex } from "../../lab-editor/lab-graph.ts";
import type { Catalogue } from "../../lab-editor/model.ts";
import { readOutline } from "../../lab-editor/outline.ts";
import { outlinePlan } from "../../lab-editor/outline-plan.ts";
import { asList, asMap, asText, type RawMap, rawAt, stringsWithin } from "../../lab-editor/raw-data.ts";
import { selectNodes } from "../../shared/check/check-nodes.ts";
import { mergeMeasures, type ServiceSpan } from "../../shared/check/service-measures.ts";
import type { PlainValue } from "../../shared/codec.ts";
import { joinWithAnd } from "../../shared/command/wording.ts";
import { formatLab, pick } from "../../shared/design/task.ts";
import { required } from "../../shared/errors.ts";
import { describeLab, readWithDefaults } from "../../shared/lab/compile.ts";
import type { LabDescription } from "../../shared/lab/describe.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { substituteNumber } from "../../shared/lab/topology.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { type Episode, readEpisodes } from "./lab-scenarios.ts";

export interface ModelLab {
	readonly description: LabDescription;
	/** Parameters have their defaults, and every node with a service has a role. */
	readonly data: RawMap;
	readonly graph: LabGraph;
	/** In the order of the plan. */
	readonly nodes: readonly Vertex[];
	/** Only resolves names; it cannot be run. */
	readonly plan: Plan;
	/** Those that the nodes run. */
	readonly services: Catalogue;
	/** Of all services, because a shell also records those of others. */
	readonly spans: readonly ServiceSpan[];
	readonly episodes: readonly Episode[];
}

/** A lab whose nodes are divided into given ones and machines. */
export interface DividedLab extends ModelLab {
	readonly machines: readonly Vertex[];
}

/** A kind of machine, with the title that students see. */
export interface NamedKind {
	readonly id: string;
	readonly title: string;
	readonly members: readonly Vertex[];
}

/** @returns undefined unless the kind's role selects this kind alone */
export function roleSelectorOf({ nodes }: ModelLab, { members }: Pick<NamedKind, "members">): string | undefined {
	const role = members[0]?.role;
	return nodes.some((node) => node.role === role && !members.includes(node)) ? undefined : `role:${role}`;
}

function withRole(node: RawMap): RawMap {
	const role = node.role ?? rawAt(node, ["services", 0, "service"]);
	return role === undefined ? node : { ...node, role };
}

/** @throws QuorateError `lab-invalid` */
export function readModelLab(text: string, catalogue: Catalogue): ModelLab {
	const description = describeLab(text, "lab.yaml", catalogue);
	const resolved = readWithDefaults(text, "lab.yaml").data;
	const data = { ...resolved, nodes: asList(resolved.nodes).map(asMap).map(withRole) };
	const graph = readGraph(data);
	const nodes = graph.vertices.filter(({ kind }) => kind === "node");
	const plan = outlinePlan(required(readOutline(formatLab(data)), "the outline of a valid lab"), catalogue);
	const services = catalogue.filter(({ name }) => nodes.some((node) => node.services.includes(name)));
	const episodes = readEpisodes(required(readOutline(text), "the outline of a valid lab"), description, catalogue);
	return { description, data, graph, nodes, plan, services, spans: mergeMeasures(catalogue).spans, episodes };
}

function selectedBy({ plan, nodes }: ModelLab, targets: readonly string[]): readonly Vertex[] {
	const indices = targets.flatMap((target) => selectNodes(plan, target));
	return nodes.filter((_, index) => indices.includes(index));
}

export const namesMachine = (lab: DividedLab, target: string): boolean =>
	!/^(role:|@|\*$)/.test(target) && selectedBy(lab, [target]).some((node) => lab.machines.includes(node));

/** The result selects more nodes than `target` if others have the same role. */
function toRoles(lab: DividedLab, target: string): readonly string[] {
	if (!namesMachine(lab, target)) return [target];
	const selectors = selectedBy(lab, [target]).map((node) =>
		lab.machines.includes(node) ? `role:${node.role}` : node.name,
	);
	return [...new Set(selectors)];
}

/** @returns undefined if the check singles out some of the machines with a role */
export function checkWithRoles(lab: DividedLab, expression: string): string | undefined {
	const references = findReferences({ checks: [{ expression }] }, []);
	let result = expression;
	let list: string[] = [];
	for (const [index, { target, from, to }] of [...references.entries()].reverse()) {
		result = result.slice(0, from) + toRoles(lab, target).join(" ") + result.slice(to);
		list.push(target);
		const startsList = /\w/.test(expression.slice(references[index - 1]?.to, from));
		if (!startsList) continue;
		const roles = list.flatMap((item) => toRoles(lab, item));
		if (selectedBy(lab, roles).length > selectedBy(lab, list).length) return undefined;
		list = [];
	}
	return result;
}

export const settingsOf = ({ services }: ModelLab, service: RawMap): readonly Setting[] =>
	services.find(({ name }) => name === service.service)?.settings ?? [];

function mapConfigs(node: RawMap, change: (config: RawMap, service: RawMap) => RawMap): RawMap {
	const services = asList(node.services).map((entry) => {
		const { config: former, ...service } = asMap(entry);
		const config = change(asMap(former), service);
		return Object.keys(config).length === 0 ? service : { ...service, config };
	});
	return { ...node, services };
}

const entryOf = (lab: ModelLab, { path, number }: Vertex): RawMap =>
	asMap(substituteNumber(asMap(rawAt(lab.data, path)), number));

/** The settings of a service that name a machine, and can take its role instead. */
function widenedSettings(lab: DividedLab, service: RawMap) {
	return settingsOf(lab, service).flatMap(({ key, label, type }) => {
		const acceptsRoles = type.kind === "servers" || (type.kind === "node" && type.allowsMany);
		const targets = stringsWithin(asMap(service.config)[key]).map(({ value }) => value);
		if (!acceptsRoles || !targets.some((target) => namesMachine(lab, target))) return [];
		return [{ key, label, targets, roles: [...new Set(targets.flatMap((target) => toRoles(lab, target)))] }];
	});
}

/** A sentence for each setting that the task changes in the teacher's lab. */
export function describeWidenings(lab: DividedLab): readonly string[] {
	const sentences = lab.nodes.flatMap((node) =>
		asList(entryOf(lab, node).services)
			.flatMap((service) => widenedSettings(lab, asMap(service)))
			.map(({ label, targets, roles }) => {
				const before = selectedBy(lab, targets);
				const added = selectedBy(lab, roles).filter((other) => !before.includes(other));
				const effect = added.length === 0 ? "" : `, which adds ${joinWithAnd(added.map(({ name }) => name))}`;
				return `“${label}” of ${node.template.replace("{n}", "*")} changes from ${joinWithAnd(targets)} to ${joinWithAnd(roles)}${effect}.`;
			}),
	);
	return [...new Set(sentences)];
}

/** The node's role, hardware and services. Its settings select machines by role wherever they can. */
export function nodeTemplate(lab: DividedLab, node: Vertex): RawMap {
	const template = pick(entryOf(lab, node), ["role", "latency", "cores", "bootDelay", "clock", "disk", "services"]);
	return mapConfigs(template, (config, service) => {
		const changed = widenedSettings(lab, { ...service, config }).map(({ key, roles }) => [key, roles]);
		return { ...config, ...Object.fromEntries(changed) };
	});
}

export interface ServiceSetting {
	readonly serviceName: string;
	readonly setting: Setting;
}

/** A value from its text in a form. */
export const settingValue = ({ type }: Setting, text: string): string | number =>
	type.kind === "choice" || text === "" || Number.isNaN(Number(text)) ? text.trim() : Number(text);

export function withSetting(node: RawMap, { serviceName, setting }: ServiceSetting, text: string): RawMap {
	return mapConfigs(node, (config, { service }) =>
		service === serviceName ? { ...config, [setting.key]: settingValue(setting, text) } : config,
	);
}

/** The values that these nodes have, without repetitions. Empty text stands for a computed default. */
export function valuesOfSetting(nodes: readonly PlainValue[], { serviceName, setting }: ServiceSetting): string[] {
	const services = nodes.flatMap((node) => asList(asMap(node).services).map(asMap));
	const own = services.filter(({ service }) => service === serviceName);
	return [...new Set(own.map(({ config }) => asText(asMap(config)[setting.key] ?? setting.default)))];
}

/** @param settings as `SERVICE.KEY` */
export function withoutSettings(node: RawMap, settings: readonly string[]): RawMap {
	return mapConfigs(node, (config, { service }) =>
		Object.fromEntries(Object.entries(config).filter(([key]) => !settings.includes(`${asText(service)}.${key}`))),
	);
}
