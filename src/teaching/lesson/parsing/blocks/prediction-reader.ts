/** Reads `predict` and `result` directives, and checks that each prediction has a result. Pure. */

import { suggestionHint } from "../../../../shared/text/nearest.ts";
import type { BlockOf } from "../../lesson.ts";
import type { ClaimSink } from "../../questions/question-kind.ts";
import type { LessonSource } from "../lesson-source.ts";
import type { DirectiveReader } from "./directive-reader.ts";

export class PredictionReader {
	readonly #questionKinds: ReadonlyMap<string, string>;
	readonly #idsWithResult = new Set<string>();
	/** The `check` condition of each prediction. It becomes a claim at the prediction's `result` block. */
	readonly #checks = new Map<string, string>();

	/** @param questionKinds the directive name of each question so far, by id */
	constructor(questionKinds: ReadonlyMap<string, string>) {
		this.#questionKinds = questionKinds;
	}

	readPrediction(reader: DirectiveReader): BlockOf<"predict"> | undefined {
		const { text, items, quote } = reader.readQuestion();
		const attributes = reader.readAttributes("predict");
		if (attributes === undefined) return undefined;
		const { id, check, order } = attributes;
		if (check !== undefined) {
			reader.textReader.validateCondition(check, reader.attributeReporter("check"));
			this.#checks.set(id, check);
		}
		const options = reader.readOptions({ items }, { rightMax: 1 });
		// The result shows only the feedback of the student's option.
		const explained = options.map((option) => ({ ...option, feedback: `${option.feedback}\n\n${quote}`.trim() }));
		return { kind: "predict", id, text, options: explained, ...(order === "fixed" && { hasFixedOrder: true }) };
	}

	readResult(reader: DirectiveReader, addClaim: ClaimSink): BlockOf<"result"> {
		const { of = "" } = reader.readAttributes("result") ?? {};
		const ids = this.#predictionIds();
		if (of !== "" && !ids.includes(of))
			reader.reportAttribute("of", `no prediction before this is called ${of}${suggestionHint(of, ids)}`);
		this.#idsWithResult.add(of);
		const condition = this.#checks.get(of);
		if (condition !== undefined) addClaim(condition, reader.directive.at);
		return { kind: "result", of, happened: reader.readBody() };
	}

	reportMissingResults({ report, text }: LessonSource): void {
		for (const id of this.#predictionIds())
			if (!this.#idsWithResult.has(id))
				report(text.indexOf(`#${id}`), `the result of this prediction is never shown; add :::result{of=${id}}`);
	}

	#predictionIds(): readonly string[] {
		return [...this.#questionKinds].flatMap(([id, kind]) => (kind === "predict" ? [id] : []));
	}
}
