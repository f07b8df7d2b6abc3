/**
 * Turns a run into the scenario of its lab. Free play runs on a cluster of its own, so the lab also takes over its
 * settings and spares; otherwise the same commands would have another result. Pure.
 */
import { wordsOf } from "../../shared/check/written-check.ts";
import { addSpares, isModelOf, type SpareLink, type SpareNode } from "../../shared/lab/added-spares.ts";
import { hasCardValues } from "../../shared/lab/card-section.ts";
import { describeLab } from "../../shared/lab/compile.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { mergeConfigs } from "../../shared/lab/services.ts";
import { formatDurationUs, tryParseDurationUs, usPerSecond } from "../../shared/units.ts";
import { type Edge, matching, membersAt } from "../lab-graph.ts";
import type { Catalogue, KeptRun } from "../model.ts";
import { asMap, asText, isSameValue, mapsAt, type RawMap, scenarioKeyOf, stringsAt } from "../raw-data.ts";
import { readLine, waitUsOf } from "../scenario/scenario-line.ts";
import { addScenario } from "./add-edits.ts";
import type { Draft } from "./draft.ts";
import { toEnd } from "./link-edits.ts";
import { removeValue } from "./node-edits.ts";

/** The time that the lab runs on after the last command, to show its effect. */
const aftermathUs = 10 * usPerSecond;

function adoptParameters(draft: Draft, { plan }: KeptRun, variant: Path | undefined): void {
	for (const { value, path } of mapsAt(draft.data, ["parameters"])) {
		const name = asText(value.name);
		const inVariant = variant && [...variant, "parameters", name];
		const target = inVariant !== undefined && draft.get(inVariant) !== undefined ? inVariant : [...path, "default"];
		const used = plan.parameters[name];
		if (used !== undefined) draft.set(target, used);
	}
}

/** An override for only some members of a group cannot be written into its entry. */
function adoptServices(draft: Draft, section: string): void {
	for (const { value: override } of mapsAt(draft.data, [section, "services"])) {
		const { graph } = draft;
		const selected = matching(graph.vertices, graph.resolve(override.nodes));
		for (const [path, members] of Map.groupBy(selected, (node) => node.path)) {
			const index = members[0]?.services.indexOf(graph.resolve(override.service)) ?? -1;
			if (index < 0 || members.length < membersAt(graph, path).length) continue;
			const configPath = [...path, "services", index, "config"];
			draft.set(configPath, mergeConfigs(asMap(draft.get(configPath)), asMap(override.config)));
		}
	}
}

/** Free play keeps the work of services coming, such as the visitors. */
function adoptEndlessWork(draft: Draft, catalogue: Catalogue): void {
	for (const node of mapsAt(draft.data, ["nodes"]))
		for (const { value, path } of mapsAt(draft.data, [...node.path, "services"])) {
			const { config = {} } = catalogue.find(({ name }) => name === draft.graph.resolve(value.service))?.freePlay ?? {};
			for (const [key, setting] of Object.entries(config)) draft.set([...path, "config", key], setting);
		}
}

/** As for services, an override must cover all links of an entry. */
function adoptLinks(draft: Draft): void {
	for (const { value, path: overridePath } of mapsAt(draft.data, ["freePlay", "links"])) {
		const { graph } = draft;
		const { between: _, forward, backward, ...common } = value;
		const [from, to] = [0, 1].map((side) => graph.endAt([...overridePath, "between", side]).map(({ name }) => name));
		const isForward = ({ between: [a, b] }: Edge): boolean => from?.includes(a) === true && to?.includes(b) === true;
		const isBackward = ({ between: [a, b] }: Edge): boolean => from?.includes(b) === true && to?.includes(a) === true;
		for (const [path, edges] of Map.groupBy(graph.edges, (edge) => edge.path)) {
			if (!edges.every((edge) => isForward(edge) || isBackward(edge))) continue;
			const own = edges.every(isForward) ? { forward, backward } : { forward: backward, backward: forward };
			for (const [key, setting] of Object.entries(common)) {
				draft.set([...path, key], setting);
				for (const direction of Object.keys(own)) draft.remove([...path, direction, key]);
			}
			for (const [direction, settings] of Object.entries(own))
				for (const [key, setting] of Object.entries(asMap(settings))) draft.set([...path, direction, key], setting);
		}
	}
}

/** Only if a command names one of them. */
function adoptSpares(draft: Draft, { plan, lines }: KeptRun): void {
	const isNamed = (name: string): boolean => lines.some((line) => wordsOf(line).some(({ text }) => text === name));
	const missing = plan.nodes.filter(({ name }) => draft.graph.vertex(name) === undefined);
	if (!missing.some(({ name }) => isNamed(name))) return;
	for (const { value } of mapsAt(draft.data, ["card", "spares"])) {
		const { resolve } = draft.graph;
		const written = mapsAt(draft.data, ["nodes"]).map((entry) => entry.value);
		const nodes = written.map((node) => ({
			...node,
			...Object.fromEntries(
				["count", "spare"].flatMap((key) => (key in node ? [[key, Number(resolve(node[key]))]] : [])),
			),
		})) as unknown as readonly (SpareNode & RawMap)[];
		const links = mapsAt(draft.data, ["links"]).map((entry) => entry.value as SpareLink & RawMap);
		const index = nodes.findIndex((node) => isModelOf(resolve(value.nodes), node));
		if (index < 0) continue;
		const grown = addSpares({ nodes, links }, { index, count: Number(resolve(value.count)) });
		for (const [position, node] of grown.nodes.entries())
			if (!isSameValue(node, nodes[position])) draft.set(["nodes", position], node);
		for (const [position, { between }] of grown.links.entries())
			draft.set(
				["links", position, "between"],
				between.map((end) => (typeof end === "string" ? end : toEnd(end))),
			);
	}
	draft.remove(["card", "spares"]);
}

/** In the order in which the compiler applies the changes. */
function adoptFreePlay(draft: Draft, run: KeptRun, catalogue: Catalogue): void {
	const { cardValues = {} } = draft.get(["card", "parameters"]) === undefined ? {} : describeLab(draft.text);
	adoptEndlessWork(draft, catalogue);
	adoptServices(draft, "freePlay");
	adoptLinks(draft);
	if (!hasCardValues(new Map(Object.entries(run.plan.parameters)), cardValues)) return;
	adoptServices(draft, "card");
	adoptSpares(draft, run);
}

/** The checks that the run did not have are about the scenario that it replaces. */
function dropScenario(draft: Draft, { plan }: KeptRun, catalogue: Catalogue): void {
	const path = [scenarioKeyOf(asMap(draft.data))];
	if (stringsAt(draft.data, path).length === 0) return;
	draft.remove(path);
	for (const check of mapsAt(draft.data, ["checks"]).toReversed()) {
		const { id } = check.value;
		if (plan.checks.some((kept) => kept.id === id)) continue;
		removeValue(draft, check.path, catalogue);
		for (const variant of mapsAt(draft.data, ["variants"]))
			for (const key of ["breaks", "fixes"]) if (variant.value[key] === id) draft.remove([...variant.path, key]);
		const searched = stringsAt(draft.data, ["search", "checks"]).find(({ value }) => value === id);
		if (searched !== undefined) draft.remove(searched.path);
	}
	if (isSameValue(draft.get(["search", "checks"]), [])) draft.remove(["search", "checks"]);
}

function lastCommandUs(lines: readonly string[], { plan }: KeptRun): number {
	const endsUs = lines.map((line) => {
		const { meaning } = readLine(line, { plan, resolve: (text) => text });
		if (meaning === null) return 0;
		const { atUs, timing, durationUs } = meaning;
		const lastUs = timing.kind === "every" ? (timing.fromUs ?? atUs) + (timing.count - 1) * timing.periodUs : atUs;
		return lastUs + waitUsOf(timing) + (durationUs ?? 0);
	});
	return endsUs.reduce((a, b) => Math.max(a, b), 0);
}

/** A run that ended with its lab has shown all that the user saw. */
function extendDuration(draft: Draft, run: KeptRun): void {
	const durationUs = tryParseDurationUs(draft.graph.textAt(["duration"])) ?? 0;
	const neededUs =
		run.plan.freePlay === undefined
			? run.plan.untilUs
			: Math.max(run.reachedUs, lastCommandUs(run.lines, run) + Math.min(durationUs, aftermathUs));
	if (neededUs > durationUs) draft.set(["duration"], formatDurationUs(Math.ceil(neededUs / usPerSecond) * usPerSecond));
}

/** @returns the path of the last command */
export function keepRun(draft: Draft, run: KeptRun, catalogue: Catalogue): Path | undefined {
	const { plan, lines } = run;
	const variant = mapsAt(draft.data, ["variants"]).find(({ value }) => value.id === plan.variant)?.path;
	const isFreePlay = plan.freePlay !== undefined;
	adoptParameters(draft, run, variant);
	if (isFreePlay) adoptFreePlay(draft, run, catalogue);
	if (!run.hasScenario && variant === undefined) dropScenario(draft, run, catalogue);
	if (!run.hasScenario && variant !== undefined) {
		for (const key of ["story", "addStory", "addScenario"]) draft.remove([...variant, key]);
		draft.set([...variant, "scenario"], []);
	}
	extendDuration(draft, run);
	const setUp = isFreePlay ? stringsAt(draft.data, ["freePlay", "commands"]).map(({ value }) => value) : [];
	return addScenario(draft, { kind: "addScenario", lines: [...setUp, ...lines], variant: plan.variant });
}
