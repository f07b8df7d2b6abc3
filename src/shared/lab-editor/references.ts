/** Finds the places where a lab refers to nodes, switches and regions by name. Pure. */
import type { PlainValue } from "../codec.ts";
import type { Path } from "../lab/problems.ts";
import type { Catalogue, TextRange } from "./model.ts";
import { asMap, type Located, mapsAt, type RawMap, rawAt, stringsAt } from "./raw-data.ts";

/** A name, pattern or `@region` within the string at `path`. */
export interface Reference extends TextRange {
	readonly path: Path;
	readonly target: string;
	readonly place: "link" | "region" | "setting" | "override" | "command" | "check";
	/** Whether several targets may stand in its place. */
	readonly allowsMany: boolean;
}

interface Word extends TextRange {
	readonly text: string;
}

/** The tokens of the command and check grammars. The scanner cannot be used here, because it splits `${victim}` at the braces. */
const wordPattern = /"(?:[^"\\]|\\.)*"|[“”„][^“”„"]*[“”]|[<>=!≤≥≠]+|(?:\$\{[^{}]*\}|(?!->)[^\s,{}"<>=!#→≤≥≠])+/g;

function wordsOf(line: string): readonly Word[] {
	const spaced = line.replaceAll("->", "  ");
	return [...spaced.matchAll(wordPattern)].map(({ 0: text, index }) => ({ text, from: index, to: index + text.length }));
}

/** Questions to the `store` service that name a node. */
const memberQuestionPattern = /^(.(?:learner|voter|remove|transfer) )([\w-]+).$/;

function commandTargets(line: string): readonly Word[] {
	const words = wordsOf(line);
	const verbIndex = words.findIndex(({ text }) => /^[a-z]/i.test(text) && !/^(to|us|ms|s|min|h|d)$/i.test(text));
	const verb = words[verbIndex]?.text;
	const rest = words.slice(verbIndex + (verb === "set" || verb === "fail" ? 2 : 1));
	const [first, second] = rest;
	if (verb === "set") return rest.slice(0, 2);
	if (verb === "heal" && first?.text === "all" && second === undefined) return [];
	if (verb !== "ask") return first?.text === "one" && second?.text === "of" ? rest.slice(2) : rest;
	const [, prefix, name] = memberQuestionPattern.exec(second?.text ?? "") ?? [];
	if (second === undefined || prefix === undefined || name === undefined) return rest.slice(0, 1);
	return [first as Word, { text: name, from: second.from + prefix.length, to: second.to - 1 }];
}

const listStartPattern = /^(of|at|to|from|requestsTo|crash|restart|boot|pause|resume|=)$/;
const listEndPattern = /^(after|before|between|over|and|because|with)$|^[<>=!≤≥≠+-]/;

function checkTargets(expression: string): readonly Word[] {
	const words = wordsOf(expression);
	// After these subjects, `of` introduces a span.
	const hasSpan = /^(errors|throughput|p\d.*)$/.test(words[0]?.text ?? "") && words[1]?.text === "of";
	let isInList = false;
	return words.slice(hasSpan ? 3 : 0).filter(({ text }) => {
		const startsList = listStartPattern.test(text);
		if (startsList || listEndPattern.test(text)) isInList = startsList;
		return isInList && !startsList;
	});
}

/** The link entries of the lab and of its variants. */
export function linkEntries(data: PlainValue): readonly Located<RawMap>[] {
	return [[], ...mapsAt(data, ["variants"]).map(({ path }) => path)].flatMap((owner) => mapsAt(data, [...owner, "links"]));
}

/** The settings of nodes and variants whose declared type is one of `kinds`, with the kind as value. */
export function settingsOfKind(data: PlainValue, catalogue: Catalogue, kinds: readonly string[]): readonly Located<string>[] {
	const services = [...mapsAt(data, ["nodes"]), ...mapsAt(data, ["variants"])].flatMap(({ path }) => mapsAt(data, [...path, "services"]));
	return services.flatMap(({ value, path }) => {
		const settings = catalogue.find(({ name }) => name === value.service)?.settings ?? [];
		const present = settings.filter(({ key, type }) => kinds.includes(type.kind) && asMap(value.config)[key] !== undefined);
		return present.map(({ key, type }) => ({ value: type.kind, path: [...path, "config", key] }));
	});
}

/** The keys of settings that map node names to weights. */
export function weightKeys(data: PlainValue, catalogue: Catalogue): readonly Located<string>[] {
	return settingsOfKind(data, catalogue, ["serverWeights"]).flatMap(({ path }) =>
		Object.keys(asMap(rawAt(data, path))).map((key) => ({ value: key, path: [...path, key] })),
	);
}

export function findReferences(data: PlainValue, catalogue: Catalogue): readonly Reference[] {
	const whole = (at: Path, place: Reference["place"], allowsMany: boolean): readonly Reference[] =>
		stringsAt(data, at).map(({ value, path }) => ({ path, target: value, from: 0, to: value.length, place, allowsMany }));
	const within = (at: Path, place: Reference["place"], find: (line: string) => readonly Word[]): readonly Reference[] =>
		stringsAt(data, at).flatMap(({ value, path }) => find(value).map(({ text, from, to }) => ({ path, target: text, from, to, place, allowsMany: true })));
	const variants = mapsAt(data, ["variants"]).map(({ path }) => path);
	return [
		...linkEntries(data).flatMap(({ path }) => [0, 1].flatMap((end) => whole([...path, "between", end], "link", true))),
		...[...mapsAt(data, ["nodes"]), ...mapsAt(data, ["switches"])].flatMap(({ path }) => whole([...path, "region"], "region", false)),
		...settingsOfKind(data, catalogue, ["node", "nodes", "servers"]).flatMap(({ value: kind, path }) => whole(path, "setting", kind !== "node")),
		...variants.flatMap((variant) => mapsAt(data, [...variant, "services"])).flatMap(({ path }) => whole([...path, "nodes"], "override", false)),
		...[[], ...variants].flatMap((owner) =>
			["scenario", "story", "addScenario", "addStory"].flatMap((key) => within([...owner, key], "command", commandTargets)),
		),
		...mapsAt(data, ["checks"]).flatMap(({ path }) => within([...path, "expression"], "check", checkTargets)),
	];
}
