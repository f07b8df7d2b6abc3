/**
 * Seeded labs, built with the editor's own edits from its templates and its palette, with random settings and faults.
 * Consecutive seeds start from each template and each item of the palette in turn.
 */

import { Choices } from "../../../src/engine/faults/choices.ts";
import type { PaletteItem } from "../../../src/lab-editor/palette/palette-entries.ts";
import { type LabTemplate, labTemplates } from "../../../src/lab-editor/palette/templates.ts";
import { required } from "../../../src/shared/errors.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { LabBuilder } from "./lab-builder.ts";
import { addItem, nameOfItem, paletteItems, relatedItems } from "./random-parts.ts";
import { randomScenario } from "./random-scenario.ts";
import { randomHardware, randomSettings } from "./random-settings.ts";

export interface GeneratedLab {
	/** Also use it as the seed of the run. */
	readonly seed: number;
	/** Such as `template election` or `service edge`. The first is the one that the seed selects. */
	readonly parts: readonly string[];
	/** A complete lab file, with its faults as the scenario, and its programs attached. */
	readonly text: string;
	readonly plan: Plan;
}

interface Start {
	readonly template: LabTemplate;
	readonly item?: PaletteItem;
}

const templateOf = (id: string): LabTemplate =>
	required(
		labTemplates.find((template) => template.id === id),
		`the template ${id}`,
	);

/** A single node needs a system to join. */
const starts: readonly Start[] = [
	...labTemplates.filter(({ id }) => id !== "empty").map((template) => ({ template })),
	...paletteItems.map((item) => ({ template: templateOf("part" in item ? "web-service" : "empty"), item })),
];

/** This many consecutive seeds use every template and every item of the palette. */
export const startCount = starts.length;

const additionsMax = 2;
const attemptsMax = 20;
const singleParts = paletteItems.filter((item) => "part" in item);

function randomItem(lab: LabBuilder, choices: Choices): PaletteItem {
	const related = relatedItems(lab);
	if (choices.oneIn(8)) return choices.pick(paletteItems);
	return choices.pick(related.length === 0 || choices.oneIn(3) ? singleParts : related);
}

/** The editor refuses some of the random links, such as a second one to the same group. */
function addFirstItem(lab: LabBuilder, item: PaletteItem, choices: Choices): void {
	for (let attempt = 0; attempt < attemptsMax; attempt++) if (addItem(lab, item, choices)) return;
	throw new Error(`The editor refuses to add ${nameOfItem(item)}`);
}

/** @param seed from 1 */
export function generateLab(seed: number): GeneratedLab {
	const choices = new Choices(seed, "runs");
	const { template, item } = required(starts[(seed - 1) % startCount], `the start of seed ${seed}`);
	const lab = new LabBuilder(template);
	if (item !== undefined) addFirstItem(lab, item, choices);
	const parts = [item === undefined ? `template ${template.id}` : nameOfItem(item)];
	for (let left = choices.below(additionsMax + 1); left > 0; left--) {
		const addition = randomItem(lab, choices);
		if (addItem(lab, addition, choices)) parts.push(nameOfItem(addition));
	}
	lab.attemptEach([...randomSettings(lab.outline, choices), ...randomHardware(lab.outline, choices)]);
	const lines = randomScenario(lab.plan, choices);
	lab.attemptEach(lines.map((line) => ({ kind: "addScenario", lines: [line] })));
	return { seed, parts, text: lab.text, plan: lab.plan };
}
