/** Derives a design task from a lab, and the designs to test it with. Runs on a reader thread. */

import { buildDesignLab } from "../../engine/design-test/design-lab.ts";
import { nearbyValues } from "../../engine/design-test/neighbours.ts";
import type { LabText } from "../../engine/run/lab-text.ts";
import type { RawMap } from "../../lab-editor/raw-data.ts";
import { registry, serviceTables } from "../../os/registry.ts";
import { formatLab, pick, startingDesign } from "../../shared/design/task.ts";
import {
	type DerivedTask,
	deriveTask,
	durationOf,
	networkOf,
	type TaskSource,
} from "../../teaching/design-task/derive-task.ts";
import { settingValue, withoutSettings, withSetting } from "../../teaching/design-task/model-lab.ts";
import { defaultsId, type TaskForm } from "../../teaching/design-task/task-form.ts";

/** Differs from the model design in one thing, or in having the defaults of all open settings. */
export interface Neighbour {
	readonly id: string;
	readonly label: string;
	/** A lab text, which may not compile. */
	readonly design: string;
	/** The field of the form that would let students start with this value. */
	readonly start?: { readonly key: string; readonly value: string };
}

export interface PreparedTask extends Record<"task" | "model" | "start", LabText>, Pick<TaskForm, "faults"> {
	readonly derived: DerivedTask;
	readonly neighbours: readonly Neighbour[];
}

/** The defaults come first, then one machine fewer of each kind, then the nearest values, then the second nearest. */
function neighboursOf(form: TaskForm): readonly Neighbour[] {
	const { lab, kinds, startValues, openSettings, hasDefaults } = form;
	const designOf = (network: RawMap): string =>
		formatLab({ ...pick(lab.data, ["id", "title", "shows"]), ...durationOf(form), ...network });
	const smaller = kinds.map(({ id, members }) => {
		const nodes = lab.nodes.filter((node) => node !== members.at(-1));
		const label = `Machines (${id}): ${members.length - 1} instead of ${members.length}`;
		return { id, label, design: designOf(networkOf(lab, nodes)) };
	});
	const changed = startValues.flatMap((open) => {
		const { key, setting, modelValues } = open;
		const values = modelValues.flatMap((text) => nearbyValues(setting.type, settingValue(setting, text)));
		return [...new Set(values.map(String))].map((value, rank) => {
			const label = `${setting.label}: ${value} instead of ${modelValues.join(" or ")}`;
			const design = designOf(networkOf(lab, lab.nodes, (node) => withSetting(node, open, value)));
			return { id: `${key} ${value}`, label, design, start: { key, value }, rank };
		});
	});
	const design = designOf(networkOf(lab, lab.nodes, (node) => withoutSettings(node, openSettings)));
	const emptied = { id: defaultsId, label: "All open settings left empty", design };
	return [
		...(openSettings.length === 0 || hasDefaults ? [] : [emptied]),
		...smaller,
		...changed.sort((a, b) => a.rank - b.rank),
	];
}

/** @throws QuorateError as `deriveTask` and `buildDesignLab` do */
export function prepareTask(source: TaskSource): PreparedTask {
	const { form, ...derived } = deriveTask(source, [...registry.values()]);
	const task = { text: derived.task, fileName: "task.yaml", guide: "" };
	const model = buildDesignLab(serviceTables, { task, design: derived.model });
	const start = buildDesignLab(serviceTables, { task, design: startingDesign(derived.task) });
	return { derived, task, model, start, faults: form.faults, neighbours: neighboursOf(form) };
}
