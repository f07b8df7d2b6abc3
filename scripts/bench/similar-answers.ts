/**
 * Compares the answers of generated classes of 200 with 14 disguised copies each, and counts the found copies and the
 * false hints. docs/development/benchmarks.md says what the figures show.
 */
import {
	classOf,
	classOf200,
	type GeneratedQuestion,
	generateClass,
	reportOn,
	score,
	writers,
} from "../../test/teaching/marking/similarity/generated-class.ts";
import { type BenchResult, median, rounded } from "./result.ts";

const firstSeed = 100;
const classCount = 10;
const falseHintsMax = 10;
const foundRatioMin = 0.75;
const timeMsMax = 1_000;
/** Its answers are too short to tell copies from coincidences, so only its false hints have a target. */
const oneSentence: GeneratedQuestion = "game";

interface Measurement {
	readonly foundRatio: number;
	/** The mean for one class. */
	readonly falseHints: number;
	readonly timeMs: number;
}

function measure(question: GeneratedQuestion, options: { readonly habitRatio?: number }): Measurement {
	const classes = Array.from({ length: classCount }, (_, index) => {
		const generated = generateClass(question, { ...classOf200, ...options, seed: firstSeed + index });
		const results = classOf(question, generated.answers);
		const startMs = performance.now();
		const { pairs } = reportOn(results);
		return { timeMs: performance.now() - startMs, copies: generated.sources.size, ...score(generated, pairs) };
	});
	const sumOf = (field: keyof (typeof classes)[number]): number => classes.reduce((sum, one) => sum + one[field], 0);
	return {
		foundRatio: sumOf("found") / sumOf("copies"),
		falseHints: sumOf("falseHints") / classCount,
		timeMs: median(classes.map(({ timeMs }) => timeMs)),
	};
}

export async function benchSimilarAnswers(): Promise<BenchResult> {
	const metrics: { [name: string]: number } = {};
	let isTargetMet = true;
	for (const question of Object.keys(writers) as GeneratedQuestion[]) {
		const { foundRatio, falseHints, timeMs } = measure(question, {});
		const uniform = measure(question, { habitRatio: 0 });
		metrics[`${question}: copies found, %`] = Math.round(foundRatio * 100);
		metrics[`${question}: false hints`] = rounded(falseHints);
		metrics[`${question}: ms`] = Math.round(timeMs);
		metrics[`${question}, without habits: copies found, %`] = Math.round(uniform.foundRatio * 100);
		metrics[`${question}, without habits: false hints`] = rounded(uniform.falseHints);
		isTargetMet &&=
			(question === oneSentence || foundRatio >= foundRatioMin) &&
			Math.max(falseHints, uniform.falseHints) <= falseHintsMax &&
			timeMs <= timeMsMax;
	}
	return {
		name: "similar-answers",
		metrics,
		target: `for each question, ${foundRatioMin * 100}% of the copies (except for ${oneSentence}) and at most ${falseHintsMax} false hints, within ${timeMsMax} ms`,
		isTargetMet,
		note: `${classCount} generated classes of ${classOf200.size} for each figure; false hints and times are for one class`,
	};
}
