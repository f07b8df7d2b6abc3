/** What a sweep can vary in a lab, and the sentences of the lab's checks within a sweep. Pure. */

import {
	type SweepSetting,
	sweepSettings,
	withSettingsAsParameters,
} from "../../../../lab-editor/forms/sweep-settings.ts";
import type { Catalogue } from "../../../../lab-editor/model.ts";
import { readOutline } from "../../../../lab-editor/outline.ts";
import { asText, mapsAt } from "../../../../lab-editor/raw-data.ts";
import type { SweepLayout } from "../../../../shared/batch/sweep-row.ts";
import { programErrorsCheck } from "../../../../shared/check/check.ts";
import type { LabDescription, ParameterDescription } from "../../../../shared/lab/describe.ts";
import { referencePattern } from "../../../../shared/lab/parameters.ts";
import { detachFiles } from "../../../../shared/program/attached-files.ts";

export interface SweepLab {
	readonly description: LabDescription;
	/** Without the files of its programs. */
	readonly text: string;
	readonly catalogue: Catalogue;
	readonly settings: readonly SweepSetting[];
	/** Those of the lab, then those that stand for its settings. */
	readonly parameters: readonly ParameterDescription[];
}

export function readSweepLab(
	{ description, text: labText }: Pick<SweepLab, "description" | "text">,
	catalogue: Catalogue,
): SweepLab {
	const { text } = detachFiles(labText);
	const outline = readOutline(text);
	const settings = outline === undefined ? [] : sweepSettings(outline, catalogue);
	const parameters = [...description.parameters, ...settings.map(({ parameter }) => parameter)];
	return { description, text, catalogue, settings, parameters };
}

/** In the order of the layout's checks. A parameter that varies appears with its title, the others with their values. */
export function checkSentences({ text, catalogue, parameters }: SweepLab, layout: SweepLayout): readonly string[] {
	const { axes } = layout.grid;
	const names = axes.map(({ name }) => name);
	const data = readOutline(withSettingsAsParameters(text, names, catalogue))?.data ?? null;
	const checks = [...mapsAt(data, ["checks"]).map(({ value }) => value), programErrorsCheck];
	const textOf = (reference: string, name: string): string =>
		axes.some((axis) => axis.name === name && axis.values.length > 1)
			? `[${parameters.find((parameter) => parameter.name === name)?.title ?? name}]`
			: (layout.parameters.find((parameter) => parameter.name === name)?.value ?? reference);
	return layout.checks.map(
		(id) => asText(checks.find((check) => check.id === id)?.shows).replace(referencePattern, textOf) || id,
	);
}
