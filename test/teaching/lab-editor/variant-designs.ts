/** Makes a task from a built-in lab, and a wrong design from one of the lab's breaking variants. */
import { parse } from "yaml";
import { buildDesignLab } from "../../../src/engine/design-test/design-lab.ts";
import type { LabText } from "../../../src/engine/run/lab-text.ts";
import { asList, asMap, isSameValue, type RawMap } from "../../../src/lab-editor/raw-data.ts";
import { readLab } from "../../../src/main/catalog/lab-catalog.ts";
import { prepareTask } from "../../../src/main/log-queries/prepare-task.ts";
import { registry, serviceTables } from "../../../src/os/registry.ts";
import { formatLab, pick } from "../../../src/shared/design/task.ts";
import { globMatches } from "../../../src/shared/plan/plan-index.ts";
import { catalogueOf, durationOf, networkOf } from "../../../src/teaching/design-task/derive-task.ts";
import { type ModelLab, readModelLab } from "../../../src/teaching/design-task/model-lab.ts";
import { fillTaskForm, ticked } from "../../../src/teaching/design-task/task-form.ts";

const catalogue = catalogueOf([...registry.values()]);

/** The lab whose parameters have the values of the variant by default. */
function withVariantDefaults(labText: string, variantId: string): ModelLab {
	const data: RawMap = parse(labText);
	const values = asMap(asMap(asList(data.variants).find((variant) => asMap(variant).id === variantId)).parameters);
	const parameters = asList(data.parameters)
		.map(asMap)
		.map((parameter) => ({ ...parameter, default: values[String(parameter.name)] ?? parameter.default ?? "" }));
	return readModelLab(formatLab({ ...data, parameters }), catalogue);
}

function withOverrides(node: RawMap, overrides: readonly RawMap[]): RawMap {
	const services = asList(node.services)
		.map(asMap)
		.map((entry) => {
			const own = overrides.filter(
				({ nodes, service }) => service === entry.service && globMatches(String(nodes), String(node.name)),
			);
			return { ...entry, config: Object.assign({}, entry.config, ...own.map(({ config }) => config)) };
		});
	return { ...node, services };
}

const settingsOf = (node: RawMap | undefined): RawMap =>
	Object.fromEntries(
		asList(node?.services)
			.map(asMap)
			.flatMap(({ service, config }) =>
				Object.entries(asMap(config)).map(([key, value]) => [`${service}.${key}`, value]),
			),
	);

/**
 * The wrong design has the variant's nodes and settings. The task opens these settings, has the check that the variant
 * breaks, and has only the one fault.
 */
export function variantDesigns(ids: Record<"lab" | "variant" | "fault", string>): Record<"model" | "wrong", LabText> {
	const labText = readLab(ids.lab).text;
	const lab = readModelLab(labText, catalogue);
	const varied = withVariantDefaults(labText, ids.variant);
	const variant = asMap(asList(varied.data.variants).find((entry) => asMap(entry).id === ids.variant));
	const form = fillTaskForm(lab, {});
	const modelNodes = asList(networkOf(form.lab, lab.nodes).nodes).map(asMap);
	const network = networkOf(fillTaskForm(varied, {}).lab, varied.nodes);
	const nodes = asList(network.nodes).map((node) => withOverrides(asMap(node), asList(variant.services).map(asMap)));
	const changedSettings = nodes.flatMap((node) => {
		const before = settingsOf(modelNodes.find(({ name }) => name === node.name));
		return Object.entries(settingsOf(node)).flatMap(([id, value]) => (isSameValue(before[id], value) ? [] : id));
	});
	const selected = [`fault ${ids.fault}`, `check ${variant.breaks}`, ...changedSettings.map((id) => `setting ${id}`)];
	const edits = Object.fromEntries([
		...ticked(form.faults).map(({ key }) => [key, false]),
		...selected.map((key) => [key, true]),
	]);
	const { task, model } = prepareTask({ id: "task", labText, edits });
	const head = { ...pick(lab.data, ["id", "title", "shows"]), ...durationOf(fillTaskForm(lab, edits)) };
	return { model, wrong: buildDesignLab(serviceTables, { task, design: formatLab({ ...head, ...network, nodes }) }) };
}
