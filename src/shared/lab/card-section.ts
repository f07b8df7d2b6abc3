/** The `card` section of a lab: the values with which its card starts free play, and what comes with them. Pure. */
import { findIgnoringCase } from "../text/nearest.ts";
import { normaliseDashes } from "../text/typed-text.ts";
import { addSpares, type Cluster, isModelOf } from "./added-spares.ts";
import { resolveVariantValues } from "./parameters.ts";
import type { Path } from "./problems.ts";
import type { LinkFile, NodeFile } from "./schema.ts";
import { type LabHead, type LabSections, toEntries } from "./sections.ts";
import type { FileSource, LabSource } from "./source.ts";

/** Canonical values as text, like the parameters of a request to start a run. */
export type CardValues = { readonly [name: string]: string };

/** Reports unknown parameters and invalid values. */
export function readCardValues(
	source: LabSource,
	{ card }: LabSections,
	{ parameters }: LabHead,
	fixIndex?: number,
): CardValues {
	const given = (fixIndex === undefined ? card.parameters : card.fixes?.[fixIndex]) ?? {};
	const path = fixIndex === undefined ? ["card", "parameters"] : ["card", "fixes", fixIndex];
	const names = Object.keys(given).map(normaliseDashes);
	const values = resolveVariantValues(source, parameters.entries, given, path);
	const chosen = [...values].filter(([name]) => findIgnoringCase(name, names) !== undefined);
	return Object.fromEntries(chosen.map(([name, value]) => [name, String(value)]));
}

export const readCardFixes = (source: LabSource, sections: LabSections, head: LabHead): readonly CardValues[] =>
	(sections.card.fixes ?? []).map((_, index) => readCardValues(source, sections, head, index));

/** A session does not record how it was started, so free play with the card's values counts as the card's. */
export const hasCardValues = (values: ReadonlyMap<string, unknown>, cardValues: CardValues): boolean =>
	Object.entries(cardValues).every(([name, value]) => String(values.get(name)) === value);

/** The entries of `nodes` and `links`, with the card's spares. An unknown group is only a warning. */
export function withCardSpares(
	source: FileSource,
	{ card, nodes, links }: LabSections,
): Pick<LabSections, "nodes" | "links"> {
	let cluster: Cluster<NodeFile, LinkFile> = {
		nodes: nodes.entries.map(({ value }) => value),
		links: links.entries.map(({ value }) => value),
	};
	const nodePaths = nodes.entries.map(({ path }) => path);
	for (const { value, path } of toEntries(card.spares, ["card", "spares"])) {
		const models = [...nodes.entries.entries()].filter(([, entry]) => isModelOf(value.nodes, entry.value));
		for (const [index, model] of models) {
			cluster = addSpares(cluster, { index, count: value.count });
			if (cluster.nodes.length > nodePaths.length) nodePaths.push(model.path);
		}
		if (!nodes.isComplete || models.length > 0) continue;
		const range = source.locate([...path, "nodes"]);
		source.warnings.add(range.offset, `the card adds no spares to ${value.nodes}: there is no such group`, range);
	}
	return {
		nodes: { ...nodes, entries: cluster.nodes.map((value, index) => ({ value, path: nodePaths[index] as Path })) },
		links: {
			...links,
			entries: links.entries.map(({ path }, index) => ({ value: cluster.links[index] as LinkFile, path })),
		},
	};
}
