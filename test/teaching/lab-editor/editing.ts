/** Applies the lab editor's edits with the real service catalogue. */

import { applyEdit } from "../../../src/lab-editor/edits/apply-edit.ts";
import type { Catalogue, LabEdit, Outline } from "../../../src/lab-editor/model.ts";
import { readOutline } from "../../../src/lab-editor/outline.ts";
import { labTemplates } from "../../../src/lab-editor/palette/templates.ts";
import { readyPartsOf } from "../../../src/lab-editor/recipes/ready-parts.ts";
import { registry } from "../../../src/os/registry.ts";

export const catalogue: Catalogue = [...registry.values()].map(({ invariants = [], ...service }) => ({
	...service,
	invariants: invariants.map((invariant) => invariant.name),
	invariantSentences: Object.fromEntries(invariants.map((invariant) => [invariant.name, invariant.shows])),
}));

export const readyParts = readyPartsOf(catalogue);

export const templateText = (id: string): string => labTemplates.find((template) => template.id === id)?.text ?? "";
export const outlineOf = (text: string): Outline => readOutline(text) as Outline;

/** @throws Error that starts with the code of a refusal */
export function edit(text: string, ...edits: readonly LabEdit[]): string {
	return edits.reduce((current, next) => {
		const result = applyEdit(current, next, catalogue);
		if (!result.isApplied) throw new Error(`${result.code}: ${result.message}`);
		return result.text;
	}, text);
}

/** Each link as `a b`, with its ends and the list sorted. */
export function linksOf(text: string): readonly string[] {
	return outlineOf(text)
		.edges.map(({ between }) => between.toSorted().join(" "))
		.sort();
}
