/** The three questions of Measure. A sweep with a question varies one count, and supplies its own work and faults. Pure. */
import { type Infer, list, text, z } from "../encoding/schema.ts";
import { QuorateError } from "../errors.ts";
import { visitorRateMin } from "../plan/visitor-rate.ts";
import { shellTextLengthMax } from "../shell/parse.ts";
import { formatThousands } from "../units.ts";
import { curvePointsMax } from "../view/curve.ts";
import { parseValueList } from "./value-list.ts";

/** A shell lets 100 lines wait. */
export const questionLimits = { earlierLines: 95, ratePerSecond: 20_000, downPercent: 90 } as const;

/** Ascending. */
const counts = list(z.int().min(1), curvePointsMax).min(1);
const common = { counts, isFreePlay: z.boolean() };

/** `attachment` is the hash of the file that came with the line. */
export const shellLine = z.strictObject({ line: text(shellTextLengthMax), attachment: text(64).optional() });
export type ShellLine = Infer<typeof shellLine>;

export const question = z.discriminatedUnion("kind", [
	z.strictObject({
		kind: z.literal("machines"),
		...common,
		line: text(shellTextLengthMax),
		/** The lines that make its files. */
		earlier: list(shellLine, 10_000),
	}),
	z.strictObject({
		kind: z.literal("copies"),
		...common,
		downPercent: z.int().min(1).max(questionLimits.downPercent),
	}),
	z.strictObject({
		kind: z.literal("servers"),
		...common,
		ratePerSecond: z.number().min(visitorRateMin).max(questionLimits.ratePerSecond),
	}),
]);
export type Question = Infer<typeof question>;
export type QuestionKind = Question["kind"];
export type QuestionOf<Kind extends QuestionKind> = Extract<Question, { readonly kind: Kind }>;

/** A question that fits a lab, with its default values. */
export const offeredQuestion = z.strictObject({ question, countMax: z.int().min(1), seeds: z.int().min(1) });
export type OfferedQuestion = Infer<typeof offeredQuestion>;

export const questionTexts: { readonly [kind in QuestionKind]: string } = {
	machines: "How does the time of this line change with the number of machines?",
	copies: "How does availability change with the number of copies, under random crashes?",
	servers: "How does waiting change with the number of servers?",
};

/** What each run measures, in the order of a row's measures, with the units. */
export const questionMeasures = {
	machines: {
		/** Null if the line has failed. */
		time: "us",
		"time on at most one core": "us",
		cores: "count",
		"cores for tasks": "count",
		"checksum of the answer": "number",
		"end of the run": "us",
	},
	copies: { availability: "ratio", reads: "count", "name servers that crash": "count" },
	servers: { "mean wait": "us", "share of failed visits": "ratio", "measured time": "us" },
} as const;
export type MeasureName<Kind extends QuestionKind> = keyof (typeof questionMeasures)[Kind] & string;

/**
 * @param input such as `1, 2, 4` or `5..12`
 * @throws QuorateError `usage`
 */
export function parseCounts(input: string, { kind, countMax }: { kind: QuestionKind; countMax: number }): number[] {
	const parameter = { name: kind, title: kind, type: "integer", min: 1, max: countMax, default: 1 } as const;
	const values = parseValueList(parameter, input.replace(/[\s,]+$/, "").replace(/(?<=\d)\s+(?=\d)/g, ","));
	if (values.count > curvePointsMax)
		throw new QuorateError("usage", `A curve can have at most ${curvePointsMax} points`);
	const numbers = values.expand().map((value) => (/^\d+$/.test(value) ? Number(value) : 0));
	if (numbers.some((count) => count < 1 || count > countMax))
		throw new QuorateError("usage", `The numbers of ${kind} must be whole numbers from 1 to ${countMax}`);
	return [...new Set(numbers)].sort((a, b) => a - b);
}

/** @throws QuorateError `usage` */
export function parseVisitorRate(input: string): number {
	const rate = /^\d+(\.\d+)?$/.test(input.trim()) ? Number(input) : 0;
	if (rate >= visitorRateMin && rate <= questionLimits.ratePerSecond) return rate;
	const limit = formatThousands(questionLimits.ratePerSecond);
	throw new QuorateError("usage", `The visitors a second must be a number above 0, and at most ${limit}`);
}

/** The options of `quorate measure` that ask the question. */
export function questionArguments(asked: Question): readonly string[] {
	const axis = [`--${asked.kind}`, asked.counts.join(",")];
	switch (asked.kind) {
		case "machines":
			return [...axis, "--line", asked.line];
		case "copies":
			return [...axis, "--down", String(asked.downPercent)];
		case "servers":
			return [...axis, "--rate", String(asked.ratePerSecond)];
	}
}
