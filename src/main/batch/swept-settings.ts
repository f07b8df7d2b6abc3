/** Lets a sweep in the window vary settings that are no parameters of its lab. Thread: reader. */

import type { LabText } from "../../engine/run/lab-text.ts";
import { compileCombination } from "../../engine/sweep/sweep-setup.ts";
import { withSettingsAsParameters } from "../../lab-editor/forms/sweep-settings.ts";
import { registry, serviceTables } from "../../os/registry.ts";
import { resolveGrid, type SweepGrid, type SweepSpec } from "../../shared/batch/sweep-spec.ts";
import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import { QuorateError } from "../../shared/errors.ts";
import { describeLab } from "../../shared/lab/compile.ts";

/** Whether the first two values of an axis give the same plan, while the other axes have their first. */
function hasNoEffect(lab: LabText, spec: SweepSpec, grid: SweepGrid, name: string): boolean {
	const axes = grid.axes.map((axis) => (axis.name === name ? axis : { ...axis, values: axis.values.slice(0, 1) }));
	const planOf = (combination: number): string => {
		const { plan } = compileCombination(serviceTables, { lab, spec }, { ...grid, axes }, combination);
		return canonicalJson({ ...plan, parameters: {}, labUntilUs: 0 });
	};
	return axes.some(({ values }) => values.length > 1) && planOf(0) === planOf(1);
}

/**
 * The lab in which everything that the sweep sets is a parameter.
 * @throws QuorateError `usage` for a setting that cannot be varied, or as `prepareSweep`
 */
export function withSweptSettings<Lab extends LabText>(lab: Lab, spec: SweepSpec): Lab {
	const names = spec.settings.map(({ name }) => name);
	const catalogue = [...registry.values()].map(({ name, settings, needs }) => ({ name, settings, needs }));
	const swept = { ...lab, text: withSettingsAsParameters(lab.text, names, catalogue) };
	if (swept.text === lab.text) return lab;
	const { parameters } = describeLab(swept.text, lab.fileName);
	const grid = resolveGrid(spec, parameters);
	const overridden = parameters.find(({ name }) => names.includes(name) && hasNoEffect(swept, spec, grid, name));
	if (overridden !== undefined)
		throw new QuorateError(
			"usage",
			`“${overridden.title}” has no effect, because the variant or an option replaces it`,
			{
				advice: "Vary another setting, or select another variant.",
			},
		);
	return swept;
}
