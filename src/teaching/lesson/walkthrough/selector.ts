/**
 * Parses the selectors of a walkthrough, which name events by what they are: `every message raft.vote from $candidate`.
 * See docs/reference/lesson-format.md. Pure.
 */
import { parseNodes } from "../../../shared/check/check-nodes.ts";
import { eventKinds } from "../../../shared/events/event-schema.ts";
import { programMessageIndex } from "../../../shared/events/program-messages.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { suggestionHint } from "../../../shared/text/nearest.ts";
import { GrammarError } from "../../../shared/text/scanner.ts";
import { tryParseDurationUs } from "../../../shared/units.ts";

const kinds = ["message", "reply", "timer", "fact", "event"] as const;
const phases = ["sent", "delivered", "lost", "running"] as const;
const quantities = ["last", "every", "any"] as const;
const clauses = ["from", "to", "at", "with", "within", "beyond", "for", "as", "answering", "trace"] as const;
const messageClauses: readonly string[] = ["from", "to", "answering", "trace"];
const usage = "every message raft.vote from $candidate with term=3";

export type OccurrenceKind = (typeof kinds)[number];
/** The properties of an occurrence that a name can stand for, besides its fields. */
export type Property = "node" | "to" | "id" | "request" | "trace";

export interface FieldTest {
	readonly path: string;
	/** A literal or a name. Null: the field is not empty. */
	readonly value: string | null;
	readonly isNegated: boolean;
}

export interface Selector {
	/** A number is the position among the matches, from 1. `first` may take a later match so that later sentences match. */
	readonly quantity: "first" | (typeof quantities)[number] | number;
	readonly phase: (typeof phases)[number] | null;
	readonly kind: OccurrenceKind;
	readonly name: string | null;
	/** The senders of a message, or the nodes of any other event. Null allows all. */
	readonly nodes: readonly number[] | null;
	readonly receivers: readonly number[] | null;
	readonly names: readonly { readonly property: Property; readonly name: string }[];
	readonly fields: readonly FieldTest[];
	readonly withinUs: number | null;
	readonly beyondUs: number | null;
	readonly forUs: number | null;
}

interface Word {
	readonly text: string;
	readonly at: number;
}

export const isName = (text: string): boolean => /^\$[a-z][A-Za-z0-9]*$/.test(text);

function fail(at: number, complaint: string): never {
	throw new GrammarError("check-invalid", complaint, at, usage);
}

/** Removes the first word if it is one of the keywords. */
function takeKeyword<Keyword extends string>(words: Word[], keywords: readonly Keyword[]): Keyword | null {
	const keyword = keywords.find((candidate) => candidate === words[0]?.text) ?? null;
	if (keyword !== null) words.shift();
	return keyword;
}

/** Removes the words up to the next clause. */
function takeArguments(words: Word[]): readonly Word[] {
	const end = words.findIndex(({ text }) => clauses.some((clause) => clause === text));
	return words.splice(0, end < 0 ? words.length : end);
}

function takeQuantity(words: Word[]): Selector["quantity"] {
	const position = /^([1-9]\d{0,3})(?:st|nd|rd|th)$/.exec(words[0]?.text ?? "")?.[1];
	if (position === undefined) return takeKeyword(words, quantities) ?? "first";
	words.shift();
	return Number(position);
}

function readEventName([word, extra]: readonly Word[], kind: OccurrenceKind, plan: Plan): string | null {
	if (extra !== undefined) fail(extra.at, `expected ${clauses.join(", ")}${suggestionHint(extra.text, clauses)}`);
	if (word === undefined) return null;
	const known: readonly string[] = kind === "event" ? eventKinds : plan.names;
	// Programs compute their message types.
	const isOpen = (kind === "message" || kind === "reply") && programMessageIndex(plan) >= 0;
	// The names without a dot are those of services and spans.
	const likely = kind === "event" ? known : known.filter((name) => name.includes("."));
	if (!isOpen && !known.includes(word.text))
		fail(word.at, `this lab has no ${kind} called ${word.text}${suggestionHint(word.text, likely)}`);
	return word.text;
}

function readNodes(words: readonly Word[], plan: Plan): readonly number[] | null {
	const nodes = words
		.filter(({ text }) => !isName(text))
		.flatMap(({ text, at }) => {
			try {
				return parseNodes(text, plan);
			} catch (error) {
				if (!(error instanceof GrammarError)) throw error;
				return fail(at, error.complaint);
			}
		});
	return nodes.length === 0 ? null : nodes;
}

function readFieldTest({ text, at }: Word): FieldTest {
	const [, path, operator, value = null] = /^([\w.]+)(?:(!?=)([^=].*))?$/.exec(text) ?? [];
	if (path === undefined) fail(at, "expected a field without spaces, such as granted=true");
	return { path, value, isNegated: operator === "!=" };
}

function addClause(selector: Selector, keyword: Word, words: readonly Word[], plan: Plan): Selector {
	const [first, second] = words;
	if (first === undefined) fail(keyword.at, `expected something after ${keyword.text}`);
	const isMessage = selector.kind === "message" || selector.kind === "reply";
	if (isMessage ? keyword.text === "at" : messageClauses.includes(keyword.text))
		fail(keyword.at, isMessage ? "expected from or to for a message" : `${keyword.text} is only for messages`);
	const namesFor = (property: Property): Selector["names"] => [
		...selector.names,
		...words.filter(({ text }) => isName(text)).map(({ text }) => ({ property, name: text })),
	];
	switch (keyword.text) {
		case "from":
		case "at":
			return { ...selector, nodes: readNodes(words, plan), names: namesFor("node") };
		case "to":
			return { ...selector, receivers: readNodes(words, plan), names: namesFor("to") };
		case "with":
			return { ...selector, fields: [...selector.fields, ...words.map(readFieldTest)] };
		case "within":
		case "beyond":
		case "for": {
			const durationUs = tryParseDurationUs(words.map(({ text }) => text).join(" "));
			if (durationUs === undefined) fail(first.at, "expected a duration, such as 50ms");
			return { ...selector, [`${keyword.text}Us`]: durationUs };
		}
		default:
			if (!isName(first.text) || second !== undefined) fail(first.at, "expected one name, such as $call");
			return {
				...selector,
				names: namesFor(keyword.text === "as" ? "id" : keyword.text === "trace" ? "trace" : "request"),
			};
	}
}

/** @throws GrammarError `check-invalid` */
export function parseSelector(text: string, plan: Plan): Selector {
	const words: Word[] = [...text.matchAll(/\S+/g)].map((match) => ({ text: match[0], at: match.index }));
	const quantity = takeQuantity(words);
	const phaseAt = words[0]?.at ?? 0;
	const phase = takeKeyword(words, phases);
	const kind = takeKeyword(words, kinds);
	if (kind === null)
		fail(words[0]?.at ?? text.length, `expected ${kinds.join(", ")}${suggestionHint(words[0]?.text ?? "", kinds)}`);
	if (phase !== null && (phase === "running" ? kind !== "timer" : kind !== "message" && kind !== "reply"))
		fail(phaseAt, `${phase} is only for ${phase === "running" ? "timers" : "messages"}`);
	const name = readEventName(takeArguments(words), kind, plan);
	if (name === null && kind === "event") fail(text.length, "expected a kind of event, such as nodeCrashed");
	let selector: Selector = {
		quantity,
		phase,
		kind,
		name,
		nodes: null,
		receivers: null,
		names: [],
		fields: [],
		withinUs: null,
		beyondUs: null,
		forUs: null,
	};
	for (let keyword = words.shift(); keyword !== undefined; keyword = words.shift())
		selector = addClause(selector, keyword, takeArguments(words), plan);
	return selector;
}
