/** A free-text question. The student compares the answer with a model; in an assignment, the teacher marks it. Pure. */
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { findPointsWarning, readCriteriaPoints } from "../criterion-points.ts";
import type { BlockOf } from "../lesson.ts";
import { mergeField, quote } from "./key-text.ts";
import type { QuestionKind } from "./question-kind.ts";

export const writeKind: QuestionKind<BlockOf<"write">> = {
	label: "Explain",

	read(reader) {
		const parts = reader.readQuestion();
		const attributes = reader.readAttributes("write");
		if (parts.quote === "") reader.report("expected a model answer: lines that begin with >");
		const criteria = parts.items.map(({ text }) => text);
		const criteriaPoints = readCriteriaPoints(criteria);
		for (const [index, { text, at }] of parts.items.entries()) {
			const warning = findPointsWarning(text, criteriaPoints[index] ?? null);
			if (warning !== undefined) reader.textReader.warnings.add(at, warning);
		}
		if (attributes === undefined) return undefined;
		const { id, start = "" } = attributes;
		return { kind: "write", id, text: parts.text, start, model: parts.quote, criteria };
	},
	texts: ({ text, model, criteria }) => ({ before: [text, model, ...criteria] }),
	requiredTexts: ({ text, model }) => [text, model],
	withoutAnswer: ({ criteriaPoints: _, ...block }) => ({ ...block, model: "", criteria: [] }),

	canSubmit: (_, { text }) => text.trim() !== "",

	answerForm: "typed",
	solutionForm: "markdown",
	describeSolution: ({ model }) => model,
	key: {
		describe: ({ model }) => quote(model),
		format: ({ model }) => model,
		correct: (block, model) => ({ ...block, model }),
		isSame: (before, after) =>
			canonicalJson([before.model, before.criteria]) === canonicalJson([after.model, after.criteria]),
		copy: ({ text, start }, source) => ({ ...source, text, start }),
		merge: (...versions) => ({ ...versions[0], model: mergeField("model", versions) }),
	},
};
