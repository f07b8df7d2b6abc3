/** Lets a sweep in the window vary settings that are no parameters of its lab. Thread: reader. */
import { registry } from "../../os/registry.ts";
import type { SweepSpec } from "../../shared/batch/sweep-spec.ts";
import { QuorateError } from "../../shared/errors.ts";
import { describeLab } from "../../shared/lab/compile.ts";
import { withSettingsAsParameters } from "../../shared/lab-editor/sweep-settings.ts";
import type { LabText } from "../run/lab-catalog.ts";

/**
 * The lab in which everything that the sweep sets is a parameter.
 * @throws QuorateError `usage` for a setting that cannot be varied
 */
export function withSweptSettings<Lab extends LabText>(lab: Lab, { settings, variant }: SweepSpec): Lab {
	const names = settings.map(({ name }) => name);
	const catalogue = [...registry.values()].map((service) => ({ name: service.name, settings: service.settings }));
	const text = withSettingsAsParameters(lab.text, names, catalogue);
	if (text === lab.text) return lab;
	const { parameters, variants } = describeLab(text, lab.fileName);
	const unused = variants.find(({ id }) => id === variant)?.unused ?? [];
	const overridden = parameters.find(({ name }) => names.includes(name) && unused.includes(name));
	if (overridden !== undefined)
		throw new QuorateError("usage", `The variant has its own value for “${overridden.title}”`, {
			advice: "Vary another setting, or select another variant.",
		});
	return { ...lab, text };
}
