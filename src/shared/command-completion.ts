/** Completion of partial command lines for the palette and the shell. Only suggests; the parser validates. Pure. */
import { linkProperties } from "./command.ts";
import { commandVerbs } from "./command-grammar.ts";
import type { Plan } from "./plan.ts";
import { planIndexOf } from "./plan-index.ts";
import { tryParseDurationUs } from "./units.ts";

const suggestionsMax = 100;

/** Globs such as `web-*` for every name prefix that two or more nodes share. */
function familyGlobs(names: readonly string[]): readonly string[] {
	const sizes = new Map<string, number>();
	for (const name of names) {
		const stem = /^(.*-)\d+$/.exec(name)?.[1];
		if (stem !== undefined) sizes.set(stem, (sizes.get(stem) ?? 0) + 1);
	}
	return [...sizes].filter(([, size]) => size > 1).map(([stem]) => `${stem}*`);
}

function targets(plan: Plan): readonly string[] {
	const { nodeNames } = planIndexOf(plan);
	return [...familyGlobs(nodeNames), ...nodeNames, ...plan.regions.map((region) => `@${region}`)];
}

function completeLinkEnds(typed: readonly string[], plan: Plan): readonly string[] | undefined {
	const index = planIndexOf(plan);
	const [first, ...rest] = typed;
	if (first === undefined) return index.vertexNames.filter((_, vertex) => index.neighboursOf(vertex).length > 0);
	const from = index.vertexOf(first);
	const neighbours = from === undefined ? [] : index.neighboursOf(from).map((vertex) => index.vertexNames[vertex] as string);
	if (rest.length === 0) return [...neighbours, "->"];
	return rest.length === 1 && rest[0] === "->" ? neighbours : undefined;
}

function completePartition(typed: readonly string[], plan: Plan): readonly string[] {
	const text = typed.join(" ");
	const isOpen = text.lastIndexOf("{") > text.lastIndexOf("}");
	const used = new Set(text.split(/[\s{}]+/));
	const unused = targets(plan).filter((name) => !used.has(name));
	return isOpen ? [...unused, "}"] : unused.map((name) => `{${name}`);
}

function completeSetLink(typed: readonly string[], plan: Plan): readonly string[] {
	if (typed.length === 0) return ["link"];
	const ends = completeLinkEnds(typed.slice(1), plan);
	if (ends !== undefined) return ends;
	const after = typed.slice(typed[2] === "->" ? 4 : 3);
	if (after.length === 0) return linkProperties;
	if (after.length > 1) return [];
	if (after[0] === "bitsPerSecond") return ["10Mbit/s", "100Mbit/s", "unlimited"];
	return after[0] === "floorUs" || after[0] === "jitterUs" ? ["1ms", "10ms", "100ms"] : ["0", "0.01", "0.1", "1"];
}

/** Candidates for the next word, given the complete words after the verb. */
function completeArguments(verb: string, typed: readonly string[], plan: Plan): readonly string[] {
	const { nodeNames } = planIndexOf(plan);
	const unused = targets(plan).filter((name) => !typed.includes(name));
	switch (verb) {
		case "slow":
			return typed.length === 0 ? unused : ["2x", "4x", "10x", ...unused];
		case "fail":
			if (typed.length === 0) return ["drive"];
			return typed.length === 1 ? unused : ["0", ...unused];
		case "clock":
			return typed.length === 0 ? unused : ["+1s", "-1s", ...unused];
		case "drift":
			return typed.length === 0 ? unused : ["200ppm", "-200ppm", ...unused];
		case "cut":
		case "hold":
		case "clog":
			return completeLinkEnds(typed, plan) ?? [];
		case "heal":
			return [...(typed.length === 0 ? ["all"] : []), ...(typed[0] === "all" ? [] : (completeLinkEnds(typed, plan) ?? []))];
		case "partition":
			return completePartition(typed, plan);
		case "set":
			return completeSetLink(typed, plan);
		case "ask":
			return typed.length === 0 ? nodeNames : [];
		case "drop":
		case "delay":
			return typed.length === 0 ? nodeNames.map((name) => `${name}#`) : [];
		default:
			return commandVerbs.includes(verb) ? unused : [];
	}
}

/** Returns up to 100 completed lines that start with `prefix`, in grammar and plan order. A leading time (`6s `) is preserved. */
export function completeCommand(prefix: string, plan: Plan): string[] {
	const words = prefix.split(/\s+/);
	const partial = words.at(-1) ?? "";
	const before = prefix.slice(0, prefix.length - partial.length);
	const typed = words.slice(0, -1).filter((word) => word !== "");
	if (typed[0] !== undefined && tryParseDurationUs(typed[0]) !== undefined) typed.shift();
	const [verb, ...rest] = typed;
	const candidates = verb === undefined ? commandVerbs : completeArguments(verb, rest, plan);
	// An opening brace may be attached to the name, as in `{web-1`.
	const brace = verb === "partition" && partial.startsWith("{") ? "{" : "";
	const options = brace === "" ? candidates : targets(plan).map((name) => `{${name}`);
	return options
		.filter((word) => word.startsWith(partial) && word !== partial)
		.slice(0, suggestionsMax)
		.map((word) => before + word);
}
