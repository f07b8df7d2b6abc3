/** The fields of a question as typed, and the question that they describe. Pure. */
import {
	type OfferedQuestion,
	parseCounts,
	parseVisitorRate,
	type Question,
} from "../../../../shared/batch/question.ts";

export interface QuestionFields {
	readonly counts: string;
	/** The line, the percentage of the time that a machine is down, or the visitors a second. */
	readonly value: string;
}

export interface MeasureForm extends QuestionFields {
	readonly conclusion: string;
}

/** @param lines of the run's shell that have run tasks, the latest first */
export function initialMeasureForm({ question }: OfferedQuestion, lines: readonly string[]): MeasureForm {
	const form = { counts: question.counts.join(", "), conclusion: "" };
	switch (question.kind) {
		case "machines":
			return { ...form, value: lines[0] ?? question.line };
		case "copies":
			return { ...form, value: String(question.downPercent) };
		case "servers":
			return { ...form, value: String(question.ratePerSecond) };
	}
}

/** @throws QuorateError `usage` */
export function readMeasureForm({ question, countMax }: OfferedQuestion, { value, ...form }: QuestionFields): Question {
	const counts = parseCounts(form.counts, { kind: question.kind, countMax });
	switch (question.kind) {
		case "machines":
			return { ...question, counts, line: value };
		case "copies":
			return { ...question, counts, downPercent: Number(value) };
		case "servers":
			return { ...question, counts, ratePerSecond: parseVisitorRate(value) };
	}
}
