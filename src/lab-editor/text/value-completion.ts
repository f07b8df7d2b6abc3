/** The words that can come next in a value of a lab: choices, names, commands and checks. Pure. */

import { operators } from "../../shared/check/check.ts";
import { checkSubjects, timedEventWords } from "../../shared/check/check-grammar.ts";
import { timeWords } from "../../shared/check/check-nodes.ts";
import { completeCommand } from "../../shared/command/command-completion.ts";
import { commandUsage } from "../../shared/command/command-grammar.ts";
import { dropReasons, eventKinds } from "../../shared/events/event-schema.ts";
import type { Path } from "../../shared/lab/problems.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { isOfferedService } from "../../shared/program/program.ts";
import { schemaKeysAt } from "../forms/schema-fields.ts";
import { isGroupName } from "../lab-graph.ts";
import type { Catalogue, CompletionOption, EntryKind, FieldType, Outline } from "../model.ts";
import { outlinePlan } from "../outline-plan.ts";
import { paletteParts } from "../palette/palette.ts";
import { asText, rawAt } from "../raw-data.ts";

const option = (label: string, help = ""): CompletionOption => ({ label, insert: label, help, kind: "value" });
const toOptions = (labels: Iterable<string>): readonly CompletionOption[] =>
	[...new Set(labels)].map((label) => option(label));
const labelsOf = ({ entries }: Outline, kind: EntryKind): readonly string[] =>
	entries.filter((entry) => entry.kind === kind).map(({ label }) => label);

export const lastWordOf = (typed: string): string => /[^\s,]*$/.exec(typed)?.[0] ?? "";

/** The declared settings, if `path` is a service's `config`. */
export function settingsAt({ data }: Outline, path: Path, catalogue: Catalogue): readonly Setting[] {
	const service = path.at(-1) === "config" ? asText(rawAt(data, [...path.slice(0, -1), "service"])) : "";
	return catalogue.find(({ name }) => name === service)?.settings ?? [];
}

function namesOf(outline: Outline): {
	readonly [kind in "nodes" | "patterns" | "regions" | "roles"]: readonly string[];
} {
	const nodes = outline.vertices.filter(({ kind }) => kind === "node");
	return {
		nodes: nodes.map(({ name }) => name),
		patterns: labelsOf(outline, "node").flatMap((name) => (isGroupName(name) ? [name.replace("{n}", "*")] : [])),
		regions: labelsOf(outline, "region").map((name) => `@${name}`),
		roles: nodes.map(({ role }) => `role:${role}`),
	};
}

function nextCheckWords(outline: Outline, typed: string, catalogue: Catalogue): readonly string[] {
	const words = typed.trimStart().split(/\s+/).slice(0, -1);
	const subject = words[0];
	const previous = words.at(-1) ?? "";
	if (subject === undefined) return checkSubjects;
	const { nodes, patterns, regions, roles } = namesOf(outline);
	const targets = [...patterns, ...nodes, ...regions, ...roles];
	const { names, nodes: planNodes } = outlinePlan(outline, catalogue);
	const services = planNodes.flatMap((node) => node.services.map(({ service }) => service));
	if (subject === "holds")
		return words.length > 1
			? []
			: catalogue.flatMap(({ name, invariants = [] }) => (services.includes(name) ? invariants : []));
	if (subject === "answered" && !words.slice(0, -1).includes("within")) {
		const opening = [["100%", "99%"], ["of"], names, ["within", "at"]];
		if (previous === "within") return [];
		return opening[words.length - 1] ?? (previous === "at" ? targets : ["within"]);
	}
	if (subject === "time" && words.length === 1) return ["of"];
	if (subject === "time" && /^time of( first| last)?$/.test(words.join(" ")))
		return words.length === 2 ? ["first", "last", ...timedEventWords] : timedEventWords;
	if (subject === "mean" && words.length === 1) return ["of", ...names];
	const isAboutSpans = /^(errors|throughput|p\d.*)$/.test(subject) || (subject === "mean" && words[1] === "of");
	if (isAboutSpans && words.length < 3) return previous === "of" ? names : ["of", "at"];
	if (/^(of|at|to|from|requestsTo|crash|restart|boot|pause|resume)$/.test(previous)) return targets;
	if (/^(after|before|between|and)$/.test(previous))
		return ["end", "crash", "restart", "pause", "resume", "cut", "heal", "partition"];
	if (previous === "because") return dropReasons;
	if (previous === "count" || previous === "event") return eventKinds;
	const isAboutMessages = /^(requests|delivered|dropped)$/.test(subject);
	const filters = isAboutMessages ? ["to", "from"] : [isAboutSpans ? "at" : "of"];
	if (/^(highest|lowest|facts?|nodes|latest|spanErrors)$/.test(previous)) return names;
	if (words.length === 1 && isAboutMessages) return [...names, ...filters];
	if (/^[<>=!]/.test(previous)) return [];
	const isComplete =
		subject === "noClientErrors" || subject === "answered" || words.some((word) => /^[<>=!]/.test(word));
	return isComplete
		? words.includes("between")
			? ["and"]
			: timeWords
		: [...operators, ...filters.filter((word) => !words.includes(word))];
}

function commandOptions(outline: Outline, typed: string): readonly CompletionOption[] {
	// A line of the scenario starts with its time.
	if (!/\S\s/.test(typed)) return [];
	const start = typed.length - lastWordOf(typed).length;
	return completeCommand(typed, outlinePlan(outline)).map((line) =>
		option(line.slice(start), commandUsage(line.slice(start))),
	);
}

function optionsOfType(outline: Outline, type: FieldType | undefined): readonly CompletionOption[] {
	const { nodes, patterns, roles } = namesOf(outline);
	if (type?.kind === "choice") return type.choices.map((choice) => option(choice, type.labels?.[choice]));
	if (type?.kind === "boolean") return toOptions(["true", "false"]);
	if (type?.kind === "node" || type?.kind === "nodes") return toOptions(nodes);
	if (type?.kind === "servers") return toOptions([...patterns, ...roles, ...nodes]);
	return type?.kind === "number" && type.allowsOff === true ? [option("off")] : [];
}

function ownOptions(outline: Outline, path: Path, typed: string, catalogue: Catalogue): readonly CompletionOption[] {
	const keyIndex = path.findLastIndex((segment) => typeof segment === "string");
	const mapPath = path.slice(0, keyIndex);
	const key = path[keyIndex];
	if (mapPath.at(-1) === "config")
		return optionsOfType(outline, settingsAt(outline, mapPath, catalogue).find((setting) => setting.key === key)?.type);
	const { nodes, patterns, regions } = namesOf(outline);
	switch (key) {
		case "scenario":
		case "story":
		case "addScenario":
		case "addStory":
		case "commands":
			return commandOptions(outline, typed);
		case "expression":
			return toOptions(nextCheckWords(outline, typed, catalogue));
		case "service":
			return catalogue
				.filter(({ name, category }) => isOfferedService(name) && category !== "internal")
				.map(({ name, summary }) => option(name, summary));
		case "between":
			return toOptions([...patterns, ...outline.vertices.map(({ name }) => name), ...regions]);
		case "nodes":
			return path[0] === "variants" || path[0] === "freePlay" ? toOptions([...patterns, ...nodes, ...regions]) : [];
		case "region":
			return toOptions(labelsOf(outline, "region"));
		case "breaks":
		case "fixes":
		case "keepChecks":
			return toOptions(labelsOf(outline, "check"));
		case "role":
			return toOptions(paletteParts.flatMap(({ role, service }) => (service === undefined ? [] : [role])));
		case "jitter":
			return lastWordOf(typed) === typed ? toOptions(["none", "uniform 2ms", "exponential 2ms", "constant 1ms"]) : [];
		default:
			return optionsOfType(
				outline,
				schemaKeysAt(outline.data, mapPath).find((candidate) => candidate.key === key)?.type,
			);
	}
}

/** Candidates for the last word of `typed`, which is the start of the value at `path`. The caller filters them. */
export function valueOptions(
	outline: Outline,
	path: Path,
	typed: string,
	catalogue: Catalogue,
): readonly CompletionOption[] {
	if (!lastWordOf(typed).startsWith("$")) return ownOptions(outline, path, typed, catalogue);
	const parameters = outline.entries.filter(({ kind }) => kind === "parameter" && path[0] !== "parameters");
	return parameters.map((entry) => option(`\${${entry.label}}`, asText(rawAt(outline.data, [...entry.path, "title"]))));
}
