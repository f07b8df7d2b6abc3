/**
 * Reads one line of a scenario, and splits it into parts as they are written. An edit replaces one part, so the
 * patterns and parameters of the others stay. Pure.
 */
import { stripListBullet } from "../../shared/command/command-grammar.ts";
import { joinWords } from "../../shared/command/command-verbs.ts";
import { type LineMeaning, type LineTiming, parseLineParts } from "../../shared/command/line-parts.ts";
import { referencePattern } from "../../shared/lab/parameters.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { GrammarError } from "../../shared/text/scanner.ts";

export interface LineContext {
	readonly plan: Plan;
	/** Substitutes the parameters of a text. */
	resolve(text: string): string;
}

/** In the order of the line. */
const partNames = ["time", "timing", "head", "target", "values", "duration"] as const;
export type PartName = (typeof partNames)[number];
/**
 * `6s`, `every 2s 3 times`, `slow disk`, `web-*`, `10x` and `for 1s`. A missing part is empty. A hidden fault has
 * a timing such as `to 10s`, and its head ends with `one of`.
 */
export type LineParts = { readonly [name in PartName]: string };

export interface LineReading {
	/** Null if the line has an error. */
	readonly meaning: LineMeaning | null;
	/** Null if the line cannot be split, for example because one parameter spans two parts. */
	readonly parts: LineParts | null;
	/** The grammar's complaint; empty if there is none. */
	readonly complaint: string;
}

export const joinParts = (parts: LineParts): string => joinWords(...partNames.map((name) => parts[name]));

export const waitUsOf = (timing: LineTiming | null): number => (timing?.kind === "trigger" ? (timing.delayUs ?? 0) : 0);

export const hasParameter = (text: string): boolean => text.search(referencePattern) >= 0;

/** @returns undefined if the offset is inside the value of a parameter */
function toWrittenOffset(offset: number, written: string, { resolve }: LineContext): number | undefined {
	let shift = 0;
	for (const { 0: reference, index } of written.matchAll(referencePattern)) {
		const { length } = resolve(reference);
		if (offset <= index + shift) break;
		if (offset < index + shift + length) return undefined;
		shift += length - reference.length;
	}
	return offset - shift;
}

function splitLine(written: string, starts: readonly number[], context: LineContext): LineParts | null {
	const offsets = [0, ...starts.map((start) => toWrittenOffset(start, written, context)), written.length];
	if (offsets.includes(undefined)) return null;
	const parts = partNames.map((name, index) => [name, written.slice(offsets[index], offsets[index + 1]).trim()]);
	return Object.fromEntries(parts) as LineParts;
}

export function readLine(text: string, context: LineContext): LineReading {
	const written = stripListBullet(text);
	const line = context.resolve(written);
	try {
		const { meaning, starts } = parseLineParts(line, context.plan);
		return { meaning, parts: starts === null ? null : splitLine(written, starts, context), complaint: "" };
	} catch (error) {
		if (!(error instanceof GrammarError)) throw error;
		return { meaning: null, parts: null, complaint: error.complaint };
	}
}
