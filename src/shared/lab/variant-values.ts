/**
 * Finds the parameters that have no effect in a variant, because the variant replaces every value that refers to them.
 * Used when setting up a run. Pure.
 */

import type { PlainValue } from "../codec.ts";
import { asMap, type PlainMap } from "../encoding/plain-value.ts";
import { globMatches } from "../plan/plan-index.ts";
import type { ParameterValues } from "./parameters.ts";

export interface VariantValues {
	/** The variant's value of every parameter, before user overrides. */
	readonly values: ParameterValues;
	/** Names of the parameters that have no effect in the variant. */
	readonly unused: readonly string[];
}

const asList = (value: PlainValue | undefined): readonly PlainValue[] =>
	Array.isArray(value) ? (value as readonly PlainValue[]) : [];

function collectReferences(value: PlainValue | undefined, names: Set<string>): void {
	if (typeof value === "string") for (const [, name] of value.matchAll(/\$\{([^{}]*)\}/g)) names.add(name as string);
	else if (Array.isArray(value)) for (const item of value as readonly PlainValue[]) collectReferences(item, names);
	else for (const item of Object.values(asMap(value))) collectReferences(item, names);
}

/** True if the target matches every node of the entry, judged by three sample numbers of a group. */
function matchesWholeGroup(target: string, node: PlainMap): boolean {
	if (target.startsWith("@")) return node.region === target.slice(1);
	const name = String(node.name ?? "");
	return [1, 2, 10].every((number) => globMatches(target, name.replace("{n}", String(number))));
}

/** A node's entry without the config keys that the variant overrides on all of the entry's nodes. */
function withoutOverriddenKeys(node: PlainValue, overrides: readonly PlainMap[]): PlainValue {
	const fields = asMap(node);
	const services = asList(fields.services).map((serviceEntry): PlainValue => {
		const { service, config } = asMap(serviceEntry);
		const applicableOverrides = overrides.filter(
			(override) => override.service === service && matchesWholeGroup(String(override.nodes), fields),
		);
		const overriddenKeys = applicableOverrides.flatMap((override) =>
			Object.entries(asMap(override.config)).flatMap(([key, value]) => (isMap(value) ? [] : [key])),
		);
		return Object.fromEntries(
			Object.entries(asMap(config)).filter(([key]) => !overriddenKeys.includes(key)),
		) as PlainValue;
	});
	return { ...fields, services } as PlainValue;
}

/** Maps are merged rather than replaced. */
function isMap(value: PlainValue | undefined): boolean {
	return value !== null && typeof value === "object" && !Array.isArray(value);
}

/**
 * @param data the lab before parameter substitution
 * @param variant the raw variant; undefined for the base lab
 */
export function findUnusedParameters(
	data: PlainValue,
	variant: PlainValue | undefined,
	names: readonly string[],
): readonly string[] {
	const {
		parameters: _,
		variants: _others,
		freePlay: _freePlay,
		card: _card,
		nodes,
		scenario,
		story,
		...rest
	} = asMap(data);
	const { parameters: _values, id: _id, title: _title, ...changes } = asMap(variant);
	const used = new Set<string>();
	for (const value of Object.values(rest)) collectReferences(value, used);
	for (const value of Object.values(changes)) collectReferences(value, used);
	if ((changes.scenario ?? changes.story) === undefined) collectReferences(scenario ?? story, used);
	const overrides = asList(changes.services).map(asMap);
	for (const node of asList(nodes)) collectReferences(withoutOverriddenKeys(node, overrides), used);
	return names.filter((name) => !used.has(name));
}
