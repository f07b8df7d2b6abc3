/** Counts the log lines of users' programs, and finds those that a failing run has much more often than another. Pure. */

import type { EventObserver } from "../../core/log-sink.ts";
import type { Step } from "../../shared/batch/explanation.ts";
import { joinWithAnd } from "../../shared/command/wording.ts";
import {
	bodyOf,
	kindId,
	readUs,
	recordAtWord,
	recordKindWord,
	recordNodeWord,
} from "../../shared/events/event-record.ts";
import { decodeOrNull } from "../../shared/events/preview.ts";
import { countUntil } from "../../shared/health/count-until.ts";
import { quoted } from "../../shared/narration/turning-point-text.ts";
import { nodeNounOf } from "../../shared/plan/node-noun.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { pluralise } from "../../shared/plural.ts";
import { programService } from "../../shared/program/program.ts";
import { formatAccountTime } from "../../shared/time-text.ts";
import { formatThousands } from "../../shared/units.ts";

/** Lines of one node, within one step of time, that differ only in their numbers. */
interface Sample {
	readonly node: number;
	readonly pattern: string;
	/** Of the first one, like `line`. */
	readonly atUs: number;
	readonly line: string;
	count: number;
}

export interface LogLines {
	/** The same in all runs of one explanation. */
	readonly stepUs: number;
	/** The times of the saved run's commands, ascending. Each also begins a step, so that counts can begin at a fault. */
	readonly commandsUs: readonly number[];
	readonly samples: readonly Sample[];
}

const patternsMax = 200;
const patternCharsMax = 80;
const patternsShownMax = 2;
/** More nodes are only counted. */
const namesMax = 3;
/** Smaller differences are mostly a shift of the timing. */
const countRatioMin = 2;
const countGapMin = 3;

const logLineKind = kindId("logLine");

export class LogLineRecorder implements EventObserver {
	readonly kindIds = new Set([logLineKind]);
	readonly lines: LogLines & { readonly samples: Sample[] };
	readonly #runsProgram: readonly boolean[];
	readonly #patterns = new Set<string>();
	readonly #samples = new Map<string, Sample>();

	constructor(plan: Plan, steps: Omit<LogLines, "samples">) {
		this.lines = { ...steps, samples: [] };
		this.#runsProgram = plan.nodes.map(({ services }) => services.some(({ service }) => service === programService));
	}

	onEvent(words: Int32Array, start: number): void {
		const node = words[start + recordNodeWord] as number;
		if (words[start + recordKindWord] !== logLineKind || !this.#runsProgram[node]) return;
		const line = decodeOrNull(bodyOf(words, start));
		if (typeof line !== "string") return;
		const pattern = line.slice(0, patternCharsMax).replaceAll(/\d+/g, "0");
		if (this.#patterns.size === patternsMax && !this.#patterns.has(pattern)) return;
		this.#patterns.add(pattern);
		const { stepUs, commandsUs, samples } = this.lines;
		const atUs = readUs(words, start + recordAtWord);
		const key = `${Math.floor(atUs / stepUs)} ${countUntil(commandsUs, atUs)} ${node} ${pattern}`;
		const sample = this.#samples.get(key) ?? { node, pattern, atUs, line: quoted(line), count: 0 };
		if (sample.count === 0) samples.push(sample);
		sample.count++;
		this.#samples.set(key, sample);
	}
}

interface LoggingRun {
	readonly untilUs: number;
	readonly logLines?: LogLines;
}

export interface ComparedLines {
	readonly plan: Plan;
	readonly failing: LoggingRun;
	readonly contrast: LoggingRun;
	/** The run with only the blamed faults; null if no other fault can have had an effect. */
	readonly reduced: LoggingRun | null;
	/** Follows the other run's count: "without the fault". */
	readonly contrastName: string;
}

/** Both ends are the beginnings of steps, or the end of the run. */
interface Period {
	readonly fromUs: number;
	readonly endUs: number;
}

interface Surplus {
	readonly first: Sample;
	readonly nodes: readonly number[];
	readonly count: number;
	readonly otherCount: number;
}

const totalOf = (samples: readonly Sample[], nodes: readonly number[]): number =>
	samples.reduce((sum, { node, count }) => (nodes.includes(node) ? sum + count : sum), 0);

/** Of the nodes that have clearly more lines, and at least half of the largest such gap. */
function findSurplus(own: readonly Sample[], other: readonly Sample[]): Surplus | null {
	const gaps = [...new Set(own.map(({ node }) => node))].flatMap((node) => {
		const [count, otherCount] = [totalOf(own, [node]), totalOf(other, [node])];
		const isClear = otherCount === 0 || (count >= countRatioMin * otherCount && count - otherCount >= countGapMin);
		return isClear ? [{ node, gap: count - otherCount }] : [];
	});
	const gapMax = Math.max(0, ...gaps.map(({ gap }) => gap));
	const nodes = gaps.flatMap(({ node, gap }) => (2 * gap > gapMax ? node : [])).sort((a, b) => a - b);
	const first = own.find(({ node }) => nodes.includes(node));
	return first === undefined ? null : { first, nodes, count: totalOf(own, nodes), otherCount: totalOf(other, nodes) };
}

function listSurpluses(own: LogLines, other: LogLines, { fromUs, endUs }: Period): readonly Surplus[] {
	const byPattern = ({ samples }: LogLines): ReadonlyMap<string, readonly Sample[]> =>
		Map.groupBy(
			samples.filter(({ atUs }) => atUs >= fromUs && atUs < endUs),
			({ pattern }) => pattern,
		);
	const others = byPattern(other);
	return [...byPattern(own)].flatMap(([pattern, samples]) => findSurplus(samples, others.get(pattern) ?? []) ?? []);
}

function describeSurplus({ first, nodes, count, otherCount }: Surplus, runs: ComparedLines, endUs: number): string {
	const names = nodes.map((node) => runs.plan.nodes[node]?.name ?? "");
	const subject = names.length > namesMax ? pluralise(names.length, nodeNounOf(runs.plan).one) : joinWithAnd(names);
	const lines = count === 1 ? "1 line:" : `${pluralise(count, "line")} by ${formatAccountTime(endUs)}, starting with`;
	const contrast = `${otherCount === 0 ? "none" : formatThousands(otherCount)} ${runs.contrastName}`;
	return `${subject} logged ${lines} ${first.line} (${contrast})`;
}

/** @param times of the first fault, of the last sign of the failure, and the cutoff for log lines */
export function logLineSteps(
	runs: ComparedLines,
	{ fromUs, lastUs, untilUs }: { readonly fromUs: number; readonly lastUs: number; readonly untilUs: number },
): readonly Step[] {
	const [failing, contrast, reduced] = [runs.failing, runs.contrast, runs.reduced].map((run) => run?.logLines);
	if (failing === undefined || contrast === undefined) return [];
	const stepStartUs = (atUs: number): number => atUs - (atUs % failing.stepUs);
	// The time of a rule's fault is not known before the run, so it can lie within a step.
	const period = {
		fromUs: failing.commandsUs.includes(fromUs) ? fromUs : stepStartUs(fromUs),
		endUs: Math.min(
			stepStartUs(Math.min(lastUs, runs.failing.untilUs - 1)) + failing.stepUs,
			untilUs < runs.failing.untilUs ? stepStartUs(untilUs) : Number.POSITIVE_INFINITY,
		),
	};
	// Lines that are gone without the faults that are not needed are their effect.
	if (reduced !== undefined && listSurpluses(reduced, contrast, period).length === 0) return [];
	return listSurpluses(failing, contrast, period)
		.toSorted((a, b) => b.count - b.otherCount - (a.count - a.otherCount))
		.slice(0, patternsShownMax)
		.map((surplus) => ({
			kind: "reaction",
			atUs: Math.max(surplus.first.atUs, fromUs),
			text: describeSurplus(surplus, runs, period.endUs),
			nodes: surplus.nodes,
			index: null,
			isLasting: surplus.count > 1,
		}));
}
