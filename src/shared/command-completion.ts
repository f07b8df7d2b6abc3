/** Completion of partial command lines for the palette and the shell. Only suggests; the parser validates. Pure. */
import { linkProperties } from "./command.ts";
import { commandVerbs } from "./command-grammar.ts";
import type { Plan } from "./plan.ts";
import { planIndexOf } from "./plan-index.ts";
import { tryParseDurationUs } from "./units.ts";

const suggestionsMax = 100;

/** Globs such as `web-*` for every name prefix that two or more nodes share. */
function prefixGlobs(names: readonly string[]): readonly string[] {
	const nodeCountByPrefix = new Map<string, number>();
	for (const name of names) {
		const prefix = /^(.*-)\d+$/.exec(name)?.[1];
		if (prefix !== undefined) nodeCountByPrefix.set(prefix, (nodeCountByPrefix.get(prefix) ?? 0) + 1);
	}
	return [...nodeCountByPrefix].filter(([, count]) => count > 1).map(([prefix]) => `${prefix}*`);
}

function targetCandidates(plan: Plan): readonly string[] {
	const { nodeNames } = planIndexOf(plan);
	return [...prefixGlobs(nodeNames), ...nodeNames, ...plan.regions.map((region) => `@${region}`)];
}

function completeLinkEnds(completeWords: readonly string[], plan: Plan): readonly string[] | undefined {
	const index = planIndexOf(plan);
	const [first, ...rest] = completeWords;
	if (first === undefined) return index.vertexNames.filter((_, vertex) => index.neighboursOf(vertex).length > 0);
	const from = index.vertexOf(first);
	const neighbours = from === undefined ? [] : index.neighboursOf(from).map((vertex) => index.vertexNames[vertex] as string);
	if (rest.length === 0) return [...neighbours, "->"];
	return rest.length === 1 && rest[0] === "->" ? neighbours : undefined;
}

function completePartition(completeWords: readonly string[], plan: Plan): readonly string[] {
	const text = completeWords.join(" ");
	const isInsideBraces = text.lastIndexOf("{") > text.lastIndexOf("}");
	const used = new Set(text.split(/[\s{}]+/));
	const unused = targetCandidates(plan).filter((name) => !used.has(name));
	return isInsideBraces ? [...unused, "}"] : unused.map((name) => `{${name}`);
}

function completeSetLink(completeWords: readonly string[], plan: Plan): readonly string[] {
	if (completeWords.length === 0) return ["link"];
	const ends = completeLinkEnds(completeWords.slice(1), plan);
	if (ends !== undefined) return ends;
	const wordsAfterLink = completeWords.slice(completeWords[2] === "->" ? 4 : 3);
	if (wordsAfterLink.length === 0) return linkProperties;
	if (wordsAfterLink.length > 1) return [];
	if (wordsAfterLink[0] === "bitsPerSecond") return ["10Mbit/s", "100Mbit/s", "unlimited"];
	return wordsAfterLink[0] === "floorUs" || wordsAfterLink[0] === "jitterUs" ? ["1ms", "10ms", "100ms"] : ["0", "0.01", "0.1", "1"];
}

/** Candidates for the next word, given the complete words after the verb. */
function completeArguments(verb: string, completeWords: readonly string[], plan: Plan): readonly string[] {
	const { nodeNames } = planIndexOf(plan);
	const unused = targetCandidates(plan).filter((name) => !completeWords.includes(name));
	switch (verb) {
		case "slow":
			return completeWords.length === 0 ? unused : ["2x", "4x", "10x", ...unused];
		case "fail":
			if (completeWords.length === 0) return ["drive"];
			return completeWords.length === 1 ? unused : ["0", ...unused];
		case "clock":
			return completeWords.length === 0 ? unused : ["+1s", "-1s", ...unused];
		case "drift":
			return completeWords.length === 0 ? unused : ["200ppm", "-200ppm", ...unused];
		case "cut":
		case "hold":
		case "clog":
			return completeLinkEnds(completeWords, plan) ?? [];
		case "heal":
			return [...(completeWords.length === 0 ? ["all"] : []), ...(completeWords[0] === "all" ? [] : (completeLinkEnds(completeWords, plan) ?? []))];
		case "partition":
			return completePartition(completeWords, plan);
		case "set":
			return completeSetLink(completeWords, plan);
		case "ask":
			return completeWords.length === 0 ? nodeNames : [];
		case "drop":
		case "delay":
			return completeWords.length === 0 ? nodeNames.map((name) => `${name}#`) : [];
		default:
			return commandVerbs.includes(verb) ? unused : [];
	}
}

/** Returns up to 100 completed lines that start with `prefix`, in grammar and plan order. A leading time (`6s `) is preserved. */
export function completeCommand(prefix: string, plan: Plan): string[] {
	const words = prefix.split(/\s+/);
	const partial = words.at(-1) ?? "";
	const textBeforePartial = prefix.slice(0, prefix.length - partial.length);
	const completeWords = words.slice(0, -1).filter((word) => word !== "");
	if (completeWords[0] !== undefined && tryParseDurationUs(completeWords[0]) !== undefined) completeWords.shift();
	const [verb, ...rest] = completeWords;
	const candidates = verb === undefined ? commandVerbs : completeArguments(verb, rest, plan);
	// An opening brace may be attached to the name, as in `{web-1`.
	const brace = verb === "partition" && partial.startsWith("{") ? "{" : "";
	const options = brace === "" ? candidates : targetCandidates(plan).map((name) => `{${name}`);
	return options
		.filter((word) => word.startsWith(partial) && word !== partial)
		.slice(0, suggestionsMax)
		.map((word) => textBeforePartial + word);
}
