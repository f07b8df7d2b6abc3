/**
 * Finds the events of a walkthrough in a run: the earliest ones for which every sentence matches. The search backtracks,
 * because a later sentence can rule out an earlier choice, such as a candidate that never wins. Pure.
 */

import { oneLine, preview } from "../../../shared/events/preview.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { abbreviateList } from "../../../shared/text/nearest.ts";
import { GrammarError } from "../../../shared/text/scanner.ts";
import { formatDurationUs } from "../../../shared/units.ts";
import { type Bindings, bind, fillLabel } from "./bindings.ts";
import { isCandidate, type LogPosition, type Occurrence } from "./occurrences.ts";
import { type OccurrenceKind, parseSelector, type Selector } from "./selector.ts";
import { type FoundWalkthrough, type Mark, type WalkthroughBlock, walkthroughLimits } from "./walkthrough.ts";

/** Bounds the time of a search that finds nothing. */
const testsMax = 3_000_000;

/** One selector of the block. */
export interface Pattern {
	readonly sentence: number;
	readonly text: string;
	readonly label: string;
	readonly selector: Selector;
}

/** An occurrence at the event that the selector means: for a message, its send or its end. */
interface Candidate extends LogPosition {
	readonly occurrence: Occurrence;
}

interface Match extends Candidate {
	readonly pattern: Pattern;
}

interface PartialResult {
	readonly matches: readonly Match[];
	readonly bindings: Bindings;
}

/** @returns the reason if a selector is not valid in this lab, whose nodes can depend on a student's parameter */
export function parsePatterns({ sentences }: WalkthroughBlock, plan: Plan): readonly Pattern[] | string {
	try {
		return sentences.flatMap(({ events }, sentence) =>
			events.map(({ selector: text, label }) => ({ sentence, text, label, selector: parseSelector(text, plan) })),
		);
	} catch (error) {
		if (!(error instanceof GrammarError)) throw error;
		return error.complaint;
	}
}

function listCandidates({ selector }: Pattern, occurrences: readonly Occurrence[]): readonly Candidate[] {
	const { kind, phase } = selector;
	const isAtEnd = (kind === "message" || kind === "reply") && phase !== "sent";
	return occurrences
		.flatMap((occurrence): Candidate[] => {
			const { end } = occurrence;
			const position = isAtEnd ? end : occurrence;
			if (position === undefined || !isCandidate(selector, occurrence)) return [];
			if (phase === (end?.isLost ? "delivered" : "lost")) return [];
			return [{ index: position.index, atUs: position.atUs, occurrence }];
		})
		.sort((a, b) => a.index - b.index);
}

/** A running timer fires later than its sentence, so it sets no time and uses up no event. */
const hasHappened = ({ pattern }: Match): boolean => pattern.selector.phase !== "running";

const latestUs = (matches: readonly Match[], startUs: number): number =>
	Math.max(startUs, ...matches.filter(hasHappened).map(({ atUs }) => atUs));

export interface SearchInput {
	readonly plan: Plan;
	readonly patterns: readonly Pattern[];
	readonly occurrences: readonly Occurrence[];
	readonly namesByKind: ReadonlyMap<OccurrenceKind, ReadonlySet<string>>;
	readonly afterUs: number;
}

class Search {
	/** The furthest selector that found nothing, and the time from which it looked first. */
	failure = { position: -1, afterUs: 0 };
	readonly #input: SearchInput;
	readonly #candidates: readonly (readonly Candidate[])[];
	#testCount = 0;

	constructor(input: SearchInput) {
		this.#input = input;
		this.#candidates = input.patterns.map((pattern) => listCandidates(pattern, input.occurrences));
	}

	/** Matches the selectors from `position` on. */
	solve(position: number, partial: PartialResult): PartialResult | null {
		const { patterns, afterUs } = this.#input;
		const pattern = patterns[position];
		if (pattern === undefined) return partial;
		const isLastOfSentence = patterns[position + 1]?.sentence !== pattern.sentence;
		for (const choice of this.#choices(position, partial)) {
			if (isLastOfSentence && choice.matches.at(-1)?.pattern.sentence !== pattern.sentence) continue;
			const result = this.solve(position + 1, choice);
			if (result !== null) return result;
		}
		if (position > this.failure.position) {
			const earlier = partial.matches.filter((match) => match.pattern.sentence < pattern.sentence);
			this.failure = { position, afterUs: latestUs(earlier, afterUs) };
		}
		return null;
	}

	/** The ways in which one selector can extend the result, the preferred one first. */
	*#choices(position: number, partial: PartialResult): Generator<PartialResult> {
		const { quantity } = (this.#input.patterns[position] as Pattern).selector;
		const extend = (matches: readonly Match[], bindings: Bindings): PartialResult => ({
			matches: [...partial.matches, ...matches],
			bindings,
		});
		const found = this.#scan(position, partial);
		let count = 0;
		for (const [match, bindings] of quantity === "last" ? [...found].reverse() : found) {
			count++;
			if (typeof quantity === "number" && count !== quantity) continue;
			const isGroup = quantity === "every" || quantity === "any";
			yield extend(isGroup ? this.#group(position, { ...partial, bindings }, match) : [match], bindings);
			if (quantity === "any") return;
		}
		if (quantity === "any") yield partial;
	}

	/** The first match, and the following ones until a pair of sender and receiver repeats. */
	#group(position: number, partial: PartialResult, first: Match): readonly Match[] {
		const endUs = first.atUs + (first.pattern.selector.forUs ?? Number.POSITIVE_INFINITY);
		const byPair = new Map<string, Match>();
		for (const [match] of this.#scan(position, partial, first.index)) {
			const pair = `${match.occurrence.node} ${match.occurrence.to}`;
			if (match.atUs > endUs || byPair.has(pair)) break;
			byPair.set(pair, match);
		}
		return [...byPair.values()];
	}

	/** The unused events that match the selector, after the first event of the previous sentence. */
	*#scan(position: number, { matches, bindings }: PartialResult, indexMin = 0): Generator<[Match, Bindings]> {
		const { plan, patterns, afterUs } = this.#input;
		const pattern = patterns[position] as Pattern;
		const happened = matches.filter(hasHappened);
		const earlier = happened.filter((match) => match.pattern.sentence < pattern.sentence);
		const previous = earlier.filter((match) => match.pattern.sentence === earlier.at(-1)?.pattern.sentence);
		const firstIndex = Math.max(indexMin, previous.length === 0 ? 0 : Math.min(...previous.map(({ index }) => index)));
		const previousUs = latestUs(earlier, afterUs);
		const startUs = pattern.selector.beyondUs === null ? 0 : previousUs + pattern.selector.beyondUs;
		const endUs = previousUs + (pattern.selector.withinUs ?? Number.POSITIVE_INFINITY);
		const used = new Set(happened.map(({ index }) => index));
		const candidates = this.#candidates[position] as readonly Candidate[];
		for (let next = findFirstFrom(candidates, firstIndex); this.#testCount++ < testsMax; next++) {
			const candidate = candidates[next];
			if (candidate === undefined || candidate.atUs > endUs) return;
			if (candidate.atUs < startUs || used.has(candidate.index)) continue;
			const extended = bind(pattern.selector, candidate.occurrence, bindings, plan);
			if (extended !== null) yield [{ ...candidate, pattern }, extended];
		}
	}
}

/** Binary search for the first candidate at or after this index of the log. */
function findFirstFrom(candidates: readonly Candidate[], index: number): number {
	let low = 0;
	let high = candidates.length;
	while (low < high) {
		const middle = (low + high) >>> 1;
		if ((candidates[middle] as Candidate).index < index) low = middle + 1;
		else high = middle;
	}
	return low;
}

function toMark({ kind, index: id, atUs, node, to, end }: Occurrence, label: string): Mark {
	if (kind === "timer") return { kind, id, node, label, firesUs: atUs };
	if (kind === "fact" || kind === "event") return { kind: "state", id, node, label };
	const fate = { endUs: end?.atUs ?? null, isLost: end?.isLost ?? false, ...(end?.isCutOff && { isCutOff: true }) };
	return { kind: "message", id, node, label, to, isReply: kind === "reply", ...fate };
}

const describeFields = ({ labelledBody }: Occurrence): string => `its content is ${preview(labelledBody)}`;

/** What the run has instead, so that the author sees which part of the selector does not fit. */
function describeNearest(pattern: Pattern, { occurrences, namesByKind }: SearchInput, afterUs: number): string {
	const { kind, name } = pattern.selector;
	const names = [...(namesByKind.get(kind) ?? [])];
	if (name !== null && !names.includes(name) && kind !== "event" && names.length > 0)
		return `This run has no such ${kind}, only ${abbreviateList(names)}`;
	const next = listCandidates(pattern, occurrences).find(({ atUs }) => atUs >= afterUs);
	if (next === undefined) return "No later event has this kind, name and nodes";
	return `The next one with this name and these nodes is at ${formatDurationUs(next.atUs)}, and ${describeFields(next.occurrence)}`;
}

/** @returns the moments, or a sentence that says which selector or label does not fit the run */
export function findWalkthrough(input: SearchInput): FoundWalkthrough | string {
	const search = new Search(input);
	const result = search.solve(0, { matches: [], bindings: new Map() });
	if (result === null) {
		const { position, afterUs } = search.failure;
		const pattern = input.patterns[position] as Pattern;
		const nearest = describeNearest(pattern, input, afterUs);
		return `sentence ${pattern.sentence + 1}: "${pattern.text}" finds nothing after ${formatDurationUs(afterUs)}. ${nearest}`;
	}
	const { matches, bindings } = result;
	const moments: { atUs: number; marks: Mark[] }[] = [];
	for (const match of matches) {
		const { sentence, label } = match.pattern;
		const filled = fillLabel(label, match.occurrence, bindings);
		if (typeof filled !== "string")
			return `sentence ${sentence + 1}: ${filled.missing} has no value in "${label}"; ${describeFields(match.occurrence)}`;
		const moment = moments[sentence] ?? { atUs: moments.at(-1)?.atUs ?? input.afterUs, marks: [] };
		moment.atUs = latestUs([match], moment.atUs);
		if (moment.marks.length < walkthroughLimits.marks) moment.marks.push(toMark(match.occurrence, filled));
		moments[sentence] = moment;
	}
	return {
		startUs: Math.min(moments[0]?.atUs ?? 0, ...matches.map(({ occurrence }) => occurrence.atUs)),
		moments,
		names: Object.fromEntries(
			[...bindings].map(([name, value]) => [name, oneLine(value, walkthroughLimits.labelChars)]),
		),
	};
}
