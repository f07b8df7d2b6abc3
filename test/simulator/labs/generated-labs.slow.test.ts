import { expect, test } from "vitest";
import { labTemplates } from "../../../src/lab-editor/palette/templates.ts";
import { generateLab, startCount } from "../../support/generated-labs/generated-lab.ts";
import { nameOfItem, paletteItems } from "../../support/generated-labs/random-parts.ts";

test("the first seeds use every template and every item of the palette, each with faults", () => {
	const labs = Array.from({ length: startCount }, (_, index) => generateLab(index + 1));
	const templates = labTemplates.filter(({ id }) => id !== "empty").map(({ id }) => `template ${id}`);
	expect(labs.map(({ parts }) => parts[0])).toEqual([...templates, ...paletteItems.map(nameOfItem)]);
	expect(labs.filter(({ plan }) => plan.story.length === 0).map(({ seed }) => seed)).toEqual([]);
});

test("a seed always gives the same lab, and the same start gives another", () => {
	expect(generateLab(7).text).toBe(generateLab(7).text);
	expect(generateLab(7 + startCount).text).not.toBe(generateLab(7).text);
});
