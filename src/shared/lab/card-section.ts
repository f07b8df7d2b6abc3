/** The `card` section of a lab: the values with which its card starts free play, and what comes with them. Pure. */
import { selectsNode } from "../plan/plan-index.ts";
import { findIgnoringCase } from "../text/nearest.ts";
import { normaliseDashes } from "../text/typed-text.ts";
import { type ParameterValue, resolveVariantValues } from "./parameters.ts";
import type { NodeFile } from "./schema.ts";
import { type LabHead, type LabSections, toEntries } from "./sections.ts";
import type { FileSource, LabSource } from "./source.ts";

/** Canonical values as text, like the parameters of a request to start a run. */
export type CardValues = { readonly [name: string]: string };

/** Reports unknown parameters and invalid values. */
export function readCardValues(
	source: LabSource,
	{ card }: LabSections,
	{ parameters }: LabHead,
	key: "parameters" | "fix" = "parameters",
): CardValues {
	const given = card[key] ?? {};
	const names = Object.keys(given).map(normaliseDashes);
	const values = resolveVariantValues(source, parameters.entries, given, ["card", key]);
	const chosen = [...values].filter(([name]) => findIgnoringCase(name, names) !== undefined);
	return Object.fromEntries(chosen.map(([name, value]) => [name, String(value)]));
}

/** A session does not record how it was started, so free play with the card's values counts as the card's. */
export const hasCardValues = (values: ReadonlyMap<string, ParameterValue>, cardValues: CardValues): boolean =>
	Object.entries(cardValues).every(([name, value]) => String(values.get(name)) === value);

const isGroupOf = (target: string, { name, role = "node", count }: NodeFile): boolean =>
	count !== undefined && selectsNode(target, { name: name.replace("{n}", "1"), role });

/** The entries of `nodes`, with the card's spares at the ends of their groups. An unknown group is only a warning. */
export function withCardSpares(source: FileSource, { card, nodes }: LabSections): LabSections["nodes"] {
	const spares = toEntries(card.spares, ["card", "spares"]);
	for (const { value, path } of spares) {
		if (!nodes.isComplete || nodes.entries.some((entry) => isGroupOf(value.nodes, entry.value))) continue;
		const range = source.locate([...path, "nodes"]);
		source.warnings.add(range.offset, `the card adds no spares to ${value.nodes}: there is no such group`, range);
	}
	const entries = nodes.entries.map(({ value: file, path }) => {
		const added = spares.reduce((sum, { value }) => sum + (isGroupOf(value.nodes, file) ? value.count : 0), 0);
		const value = added === 0 ? file : { ...file, count: (file.count ?? 1) + added, spare: (file.spare ?? 0) + added };
		return { value, path };
	});
	return { ...nodes, entries };
}
