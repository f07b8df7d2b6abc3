/**
 * Parser and matcher for the search box of the timeline and the event list: `node=web-3 kind=message text~/503/`. Terms
 * are combined with AND; a bare word matches the event text. Pure.
 */

import type { Plan } from "../plan/plan.ts";
import { planIndexOf } from "../plan/plan-index.ts";
import { normaliseLine } from "../text/typed-text.ts";
import { tryParseDurationUs } from "../units.ts";
import { type EventKind, eventKinds, eventSchema } from "./event-schema.ts";

export interface SearchQuery {
	/** Empty matches all nodes. */
	readonly nodes: readonly number[];
	/** Empty matches all kinds. */
	readonly kinds: readonly EventKind[];
	readonly texts: readonly RegExp[];
	/** The literal text terms in lower case, for hosts that search without regular expressions. */
	readonly words: readonly string[];
	readonly fromUs: number | undefined;
	readonly toUs: number | undefined;
	readonly isEmpty: boolean;
}

export interface SearchError {
	/** Zero-based offset of the invalid term in the line. */
	readonly at: number;
	readonly message: string;
}

/** Aliases for groups of event kinds. */
const kindGroups: { readonly [word: string]: readonly EventKind[] } = {
	message: eventKinds.filter((kind) => kind.startsWith("message")),
	fault: eventKinds.filter(
		(kind) =>
			eventSchema[kind].class === "control" &&
			!kind.startsWith("command") &&
			kind !== "asked" &&
			kind !== "nodeSwitchedOn",
	),
	command: ["commandApplied", "commandRefused"],
	disk: eventKinds.filter((kind) => kind.startsWith("disk")),
	span: ["spanStarted", "spanFinished"],
	timer: ["timerFired"],
	compute: ["computeFinished"],
	log: ["logLine"],
	ask: ["asked", "answered"],
	drop: ["messageDropped"],
	fact: ["factStated"],
};

const patternCharsMax = 200;
const termPattern =
	/\s*(?:&&\s*)?(?:(\w+)(=|~|>=|<=|>|<)(?:\/((?:\\.|[^/\\])*)\/|"([^"]*)"|([^\s]+))|"([^"]*)"|([^\s]+))/y;

interface QueryDraft {
	nodes: number[];
	kinds: EventKind[];
	texts: RegExp[];
	words: string[];
	fromUs: number | undefined;
	toUs: number | undefined;
}

function escapeRegExp(text: string): string {
	return text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
}

function addWordTerm(draft: QueryDraft, word: string): undefined {
	draft.words.push(word.toLowerCase());
	draft.texts.push(new RegExp(escapeRegExp(word), "i"));
}

function resolveKinds(value: string): readonly EventKind[] {
	if (Object.hasOwn(kindGroups, value)) return kindGroups[value] ?? [];
	const exact = eventKinds.find((kind) => kind.toLowerCase() === value.toLowerCase());
	if (exact !== undefined) return [exact];
	return value.length < 3 ? [] : eventKinds.filter((kind) => kind.toLowerCase().includes(value.toLowerCase()));
}

function addPatternTerm(draft: QueryDraft, source: string): string | undefined {
	if (source.length > patternCharsMax) return `a pattern can have at most ${patternCharsMax} characters`;
	try {
		draft.texts.push(new RegExp(source, "i"));
		return undefined;
	} catch {
		return `invalid pattern /${source}/`;
	}
}

/** @returns an error message, or undefined on success */
function addFieldTerm(
	draft: QueryDraft,
	plan: Plan,
	term: { readonly field: string; readonly operator: string; readonly value: string; readonly isPattern: boolean },
) {
	const { field, operator, value, isPattern } = term;
	switch (field) {
		case "node": {
			const nodes = value.split(",").flatMap((part) => planIndexOf(plan).nodesMatching(part));
			if (nodes.length === 0) return `node not found: ${value}`;
			draft.nodes.push(...nodes);
			return undefined;
		}
		case "kind": {
			const kinds = value.split(",").flatMap(resolveKinds);
			if (kinds.length === 0)
				return `unknown kind of event: ${value}; try ${Object.keys(kindGroups).slice(0, 6).join(", ")}`;
			draft.kinds.push(...kinds);
			return undefined;
		}
		case "text":
			return isPattern ? addPatternTerm(draft, value) : addWordTerm(draft, value);
		case "at": {
			const us = tryParseDurationUs(value);
			if (us === undefined) return `${value} is not a time; add a unit, such as 6s`;
			if (operator.startsWith(">")) draft.fromUs = us;
			else if (operator.startsWith("<")) draft.toUs = us;
			else {
				draft.fromUs = us;
				draft.toUs = us;
			}
			return undefined;
		}
		default:
			return `unknown field ${field}; use node, kind, text or at`;
	}
}

export function parseSearch(input: string, plan: Plan): SearchQuery | SearchError {
	const line = normaliseLine(input).replace(/[“”„]/g, '"');
	const draft: QueryDraft = { nodes: [], kinds: [], texts: [], words: [], fromUs: undefined, toUs: undefined };
	let at = 0;
	while (line.slice(at).trim() !== "") {
		termPattern.lastIndex = at;
		const match = termPattern.exec(line);
		if (match === null) return { at, message: "invalid search term" };
		const [, field, operator, pattern, quoted, plain, quotedWord, word] = match;
		const error =
			field === undefined || operator === undefined
				? addWordTerm(draft, quotedWord ?? word ?? "")
				: addFieldTerm(draft, plan, {
						field,
						operator,
						value: pattern ?? quoted ?? plain ?? "",
						isPattern: pattern !== undefined,
					});
		if (error !== undefined) return { at: at + (/^\s*/.exec(line.slice(at))?.[0].length ?? 0), message: error };
		at = termPattern.lastIndex;
	}
	return { ...draft, isEmpty: line.trim() === "" };
}

export function isSearchError(query: SearchQuery | SearchError): query is SearchError {
	return "at" in query;
}

/** Completions of the last term, as whole lines. */
export function completeSearch(line: string, plan: Plan): readonly string[] {
	const partial = /\S*$/.exec(line)?.[0] ?? "";
	const textBeforePartial = line.slice(0, line.length - partial.length);
	const [field, value] = partial.split("=", 2) as [string, string | undefined];
	const options =
		value === undefined
			? ["node=", "kind=", "text~/", "at>="]
			: field === "node"
				? planIndexOf(plan).nodeNames.map((name) => `node=${name}`)
				: field === "kind"
					? [...Object.keys(kindGroups), ...eventKinds].map((kind) => `kind=${kind}`)
					: [];
	return options
		.filter((option) => option.startsWith(partial) && option !== partial)
		.slice(0, 12)
		.map((option) => textBeforePartial + option);
}

export interface SearchableEvent {
	readonly kind: EventKind;
	readonly node: number;
	/** The other node of a message, or -1. */
	readonly peer: number;
	readonly atUs: number;
	readonly text: string;
}

export function matchesSearch(query: SearchQuery, event: SearchableEvent): boolean {
	if (query.nodes.length > 0 && !query.nodes.includes(event.node) && !query.nodes.includes(event.peer)) return false;
	if (query.kinds.length > 0 && !query.kinds.includes(event.kind)) return false;
	if (query.fromUs !== undefined && event.atUs < query.fromUs) return false;
	if (query.toUs !== undefined && event.atUs > query.toUs) return false;
	return query.texts.every((pattern) => pattern.test(event.text));
}
