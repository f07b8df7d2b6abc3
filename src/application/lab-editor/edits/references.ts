/** Finds the places where a lab refers to nodes, switches and regions by name. Pure. */

import type { PlainValue } from "../../../shared/codec.ts";
import { descriptors } from "../../../shared/command/command.ts";
import { isTriggerWord } from "../../../shared/command/command-trigger.ts";
import { commandVerbs, verbs } from "../../../shared/command/command-verbs.ts";
import type { Path } from "../../../shared/lab/problems.ts";
import { effectiveType } from "../../../shared/lab/settings.ts";
import type { Catalogue, TextRange } from "../model.ts";
import { asMap, changeSets, type Located, mapsAt, type RawMap, rawAt, stringsAt } from "../raw-data.ts";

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
	/** The grammar allows exactly one target here. */
	readonly isSingle?: boolean;
}

/**
 * The tokens of the command and check grammars. The scanner cannot be used here, because it splits `${victim}` at the
 * braces.
 */
const wordPattern = /"(?:[^"\\]|\\.)*"|[“”„][^“”„"]*[“”]|[<>=!≤≥≠]+|(?:\$\{[^{}]*\}|(?!->)[^\s,{}"<>=!#→≤≥≠])+/g;

function wordsOf(line: string): readonly Word[] {
	const spaced = line.replaceAll("->", "  ");
	return [...spaced.matchAll(wordPattern)].map(({ 0: text, index }) => ({
		text,
		from: index,
		to: index + text.length,
	}));
}

const listStartPattern = /^(of|at|to|from|requestsTo|crash|restart|boot|pause|resume|=)$/;
const listEndPattern = /^(after|before|between|over|and|because|with|wait|then)$|^[<>=!≤≥≠+-]/;

function checkTargets(words: readonly Word[]): readonly Word[] {
	if (words[0]?.text === "time") return checkTargets(words.slice(/^(first|last)$/.test(words[2]?.text ?? "") ? 3 : 2));
	// After these subjects, `of` introduces a span.
	const hasSpan = /^(errors?|throughput|p\d.*)$/.test(words[0]?.text ?? "") && words[1]?.text === "of";
	let isInList = false;
	return words.slice(hasSpan ? 3 : 0).filter(({ text }, index, all) => {
		if (text === "leader" && all[index + 1]?.text === "of") return false;
		const startsList = listStartPattern.test(text);
		if (startsList || listEndPattern.test(text)) isInList = startsList;
		return isInList && !startsList;
	});
}

/** Questions to the `store` service that name a node. */
const memberQuestionPattern = /^(.(?:learner|voter|remove|transfer) )([\w-]+).$/;

function questionTargets(question: Word | undefined): readonly Word[] {
	const [, prefix, name] = memberQuestionPattern.exec(question?.text ?? "") ?? [];
	if (question === undefined || prefix === undefined || name === undefined) return [];
	return [{ text: name, from: question.from + prefix.length, to: question.to - 1 }];
}

function argumentTargets(verb: string, words: readonly Word[]): readonly Word[] {
	const bare = verbs.get(verb)?.bare;
	const kind = bare ?? verbs.get(verb)?.keyworded[0];
	// Drop the second word of a verb such as `set link`, and `one of` or `leader of`.
	const names = words
		.slice(bare === undefined ? 1 : 0)
		.filter(({ text }, index, all) => text !== "of" && all[index + 1]?.text !== "of");
	const firstOnes = (count: number): readonly Word[] =>
		names.slice(0, count).map((word) => ({ ...word, isSingle: true }));
	if (verb === "ask") return [...firstOnes(1), ...questionTargets(names[1])];
	if (verb === "heal" && names.length === 1) return [];
	return kind !== undefined && descriptors[kind].target === "link" ? firstOnes(2) : names;
}

function commandTargets(words: readonly Word[]): readonly Word[] {
	// A verb can also name an event in the condition of a trigger: `when ... after crash web-3 then cut a b`.
	const isVerb = ({ text }: Word, index: number): boolean =>
		commandVerbs.includes(text) && !/^(after|before|between|and|last|with|=)$/.test(words[index - 1]?.text ?? "");
	const verbIndex = words.findIndex(isVerb);
	// The verb may be a parameter.
	if (verbIndex < 0) return words.slice(2);
	const head = words.slice(0, verbIndex);
	const whenIndex = head.findIndex(({ text }) => isTriggerWord(text));
	const condition = whenIndex < 0 ? [] : checkTargets(head.slice(whenIndex + 1));
	return [...condition, ...argumentTargets(words[verbIndex]?.text ?? "", words.slice(verbIndex + 1))];
}

/** The link entries of the lab, its variants and its free play. */
export function linkEntries(data: PlainValue): readonly Located<RawMap>[] {
	return [[], ...changeSets(data).map(({ path }) => path)].flatMap((owner) => mapsAt(data, [...owner, "links"]));
}

/** The settings of nodes and variants whose declared type is one of `kinds`, with the kind as value. */
function settingsOfKind(data: PlainValue, catalogue: Catalogue, kinds: readonly string[]): readonly Located<string>[] {
	const services = [...mapsAt(data, ["nodes"]), ...changeSets(data)].flatMap(({ path }) =>
		mapsAt(data, [...path, "services"]),
	);
	return services.flatMap(({ value, path }) => {
		const settings = catalogue.find(({ name }) => name === value.service)?.settings ?? [];
		const present = settings.filter(
			({ key, type }) => kinds.includes(type.kind) && asMap(value.config)[key] !== undefined,
		);
		return present.map(({ key, type }) => ({
			value: effectiveType(type, asMap(value.config)[key]).kind,
			path: [...path, "config", key],
		}));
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
		stringsAt(data, at).map(({ value, path }) => ({
			path,
			target: value,
			from: 0,
			to: value.length,
			place,
			allowsMany,
		}));
	const within = (
		at: Path,
		place: Reference["place"],
		find: (words: readonly Word[]) => readonly Word[],
	): readonly Reference[] =>
		stringsAt(data, at).flatMap(({ value, path }) =>
			find(wordsOf(value)).map(({ text, from, to, isSingle = false }) => ({
				path,
				target: text,
				from,
				to,
				place,
				allowsMany: !isSingle,
			})),
		);
	const variants = changeSets(data).map(({ path }) => path);
	return [
		...linkEntries(data).flatMap(({ path }) => [0, 1].flatMap((end) => whole([...path, "between", end], "link", true))),
		...[...mapsAt(data, ["nodes"]), ...mapsAt(data, ["switches"])].flatMap(({ path }) =>
			whole([...path, "region"], "region", false),
		),
		...mapsAt(data, ["nodes"])
			.flatMap(({ path }) => mapsAt(data, [...path, "members"]))
			.flatMap(({ path }) => whole([...path, "region"], "region", false)),
		...settingsOfKind(data, catalogue, ["node", "nodes", "servers"]).flatMap(({ value: kind, path }) =>
			whole(path, "setting", kind !== "node"),
		),
		...variants
			.flatMap((variant) => [...mapsAt(data, [...variant, "services"]), ...mapsAt(data, [...variant, "actions"])])
			.flatMap(({ path }) => whole([...path, "nodes"], "override", true)),
		...[[], ...variants].flatMap((owner) =>
			["scenario", "story", "addScenario", "addStory", "commands"].flatMap((key) =>
				within([...owner, key], "command", commandTargets),
			),
		),
		...[...mapsAt(data, ["checks"]), ...mapsAt(data, ["freePlay", "checks"])].flatMap(({ path }) =>
			within([...path, "expression"], "check", checkTargets),
		),
	];
}
