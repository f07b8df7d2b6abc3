/** Derives a design task from a lab, and prepares the tests of its two designs. Runs on a reader thread. */

import { testSpec } from "../../application/batch/test-spec.ts";
import { type DerivedTask, deriveTask, type TaskSource } from "../../application/design-task/derive-task.ts";
import { buildDesignLab } from "../../engine/design-test/design-lab.ts";
import { prepareSearch, type SearchSetup } from "../../engine/search/search-setup.ts";
import { registry, serviceTables } from "../../os/registry.ts";
import { startingDesign } from "../../shared/design/task.ts";
import { engineContext } from "../run/engine-context.ts";

export interface PreparedTask {
	readonly derived: DerivedTask;
	readonly setups: { readonly model: SearchSetup; readonly start: SearchSetup };
}

/** @throws QuorateError as `deriveTask` does */
export function prepareTask(source: TaskSource): PreparedTask {
	const derived = deriveTask(source, [...registry.values()]);
	const task = { text: derived.task, fileName: "task.yaml", guide: "" };
	const prepare = (design: string): SearchSetup =>
		prepareSearch(engineContext, buildDesignLab(serviceTables, { task, design }), testSpec());
	return { derived, setups: { model: prepare(derived.model), start: prepare(startingDesign(derived.task)) } };
}
