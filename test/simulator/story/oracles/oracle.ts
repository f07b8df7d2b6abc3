/**
 * An oracle reads one reason as a user does, and compares its names and numbers with the run. It must not import
 * src/engine/story or a service's story.ts.
 */
import type { CheckVerdict } from "../../../../src/core/checks/check-fold.ts";
import type { Story } from "../../../../src/shared/story/story.ts";
import type { RunTruth, TrueMessage } from "../run-truth.ts";

/** Whether each statement holds. */
export type Claims = { readonly [statement: string]: boolean };

export interface Told {
	readonly truth: RunTruth;
	readonly story: Story;
	/** The story's time. */
	readonly atUs: number;
	/** When its first arrow was sent, or else its time. */
	readonly fromUs: number;
	/** The node with the bubble. */
	readonly node: string;
	/** The logged messages of its solid arrows. */
	readonly drawn: readonly TrueMessage[];
	/** Null for an outage or a followed request. */
	readonly verdict: CheckVerdict | null;
}

type Judge = (told: Told, ...parts: string[]) => Claims;

/** The forms of one reason. The first that matches the whole sentence judges it. */
export type Oracle = { readonly [pattern: string]: Judge };
export type Oracles = { readonly [code: string]: Oracle };

const name = String.raw`(?:the )?[\w-]+`;

/** Each captures one part. Parentheses in a pattern capture too, and `(?:…)` does not. */
const placeholders: { readonly [placeholder: string]: string } = {
	NODES: String.raw`\d+ [a-z]+|${name}(?:(?:, ${name})* and (?:\d+ more [a-z]+|${name}))?`,
	NODE: name,
	NUMBER: String.raw`[−-]?\d[\d,]*(?:\.\d+)?|no|none|one|two|three|four|five|once|twice|both`,
	DURATION: String.raw`\d[\d,]*(?:\.\d+)? (?:µs|ms|s|min|h|days)`,
	/** The phrase checks decide whether it is true. */
	SILENCE: `${name} (?:is down|is paused|cannot reach ${name})|a message from ${name} to ${name} was lost`,
	TEXT: ".+?",
};

/** @returns null if no form matches */
export function consult(oracle: Oracle, sentence: string, told: Told): Claims | null {
	for (const [pattern, judge] of Object.entries(oracle)) {
		const source = pattern
			.replaceAll(".", "\\.")
			.replace(/NODES|NODE|NUMBER|DURATION|SILENCE|TEXT/g, (placeholder) => `(${placeholders[placeholder]})`);
		const match = new RegExp(`^${source}$`).exec(sentence);
		if (match !== null) return judge(told, ...match.slice(1).map((part = "") => part.replace(/^the /, "")));
	}
	return null;
}

export const falseClaims = (subject: string, claims: Claims): readonly string[] =>
	Object.entries(claims).flatMap(([statement, holds]) => (holds ? [] : `${subject}: expected that ${statement}`));

const numberWords: { readonly [word: string]: number } = {
	no: 0,
	none: 0,
	one: 1,
	once: 1,
	two: 2,
	twice: 2,
	both: 2,
	three: 3,
	four: 4,
	five: 5,
};

export const numberOf = (text: string): number =>
	numberWords[text] ?? Number(text.replaceAll(",", "").replace("−", "-"));

const usPerUnit = { µs: 1, ms: 1e3, s: 1e6, min: 60e6, h: 3_600e6, days: 86_400e6 };

export function durationUsOf(text: string): number {
	const [amount = "", unit] = text.split(" ");
	return numberOf(amount) * usPerUnit[unit as keyof typeof usPerUnit];
}

/** Whether a duration is right to its last printed digit. */
export function isDuration(text: string, us: number): boolean {
	const lastDigitUs = durationUsOf(text.replace(/\d/g, "0").replace(/0 /, "1 "));
	return Math.abs(durationUsOf(text) - us) <= lastDigitUs;
}

const itemsIn = (list: string): readonly string[] => list.split(/, | and /).map((one) => one.replace(/^the /, ""));

/** Without those that the list only counts, as in "a, b and 3 more nodes". */
export const namesOf = (list: string): readonly string[] => itemsIn(list).filter((one) => !/^\d/.test(one));

const sizeOf = (list: string): number => itemsIn(list).reduce((size, one) => size + (Number.parseInt(one, 10) || 1), 0);

/** Whether a list such as "a and b", or a count such as "4 nodes", fits the nodes of which it is true. */
export function isAmong(list: string, nodes: Iterable<string>): boolean {
	const known = new Set(nodes);
	return sizeOf(list) <= known.size && namesOf(list).every((one) => known.has(one));
}

/** As `isAmong`, and it leaves none out. */
export function isExactly(list: string, nodes: Iterable<string>): boolean {
	const known = new Set(nodes);
	return sizeOf(list) === known.size && isAmong(list, known);
}

/** The claim that a printed number is the true one. */
export const counts = (what: string, text: string, value: number): Claims => ({
	[`${what} is ${value}`]: numberOf(text) === value,
});

export const speaks = ({ node }: Told, named: string): Claims => ({ [`the bubble is at ${named}`]: node === named });
