import { expect, test } from "vitest";
import { labIds, readLab } from "../../catalog/lab-catalog.ts";
import { compileMeasured, measurementSpec, offerQuestions, prepareMeasurement } from "./measurement.ts";

test.each([false, true])(
	"built-in labs get the questions that fit them, with valid runs (free play: %s)",
	(freePlay) => {
		const offered = labIds().flatMap((id) => {
			const lab = readLab(id);
			return offerQuestions(lab, { freePlay }).map(({ question, seeds }) => {
				const setup = prepareMeasurement(lab, measurementSpec({}, { question, seeds }));
				expect(compileMeasured(setup, question.counts.length - 1).plan.checks).toEqual([]);
				return `${id}: ${question.kind}`;
			});
		});
		expect(offered.toSorted()).toEqual([
			"fifty-servers: servers",
			"front-door: servers",
			"one-computer-500: copies",
			"one-computer-500: machines",
			"one-computer: copies",
			"one-computer: machines",
			"server-on-fire: copies",
			"stack-overflow-2016: servers",
			"three-copies: copies",
			"web-shop: servers",
		]);
	},
);
