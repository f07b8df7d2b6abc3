/** The `card` section of a lab: the values with which its card starts free play, and the suggestion for them. Pure. */
import type { Plan } from "../plan/plan.ts";
import { findIgnoringCase } from "../text/nearest.ts";
import { normaliseDashes } from "../text/typed-text.ts";
import { resolveVariantValues } from "./parameters.ts";
import type { LabHead, LabSections } from "./sections.ts";
import type { LabSource } from "./source.ts";

/** Canonical values as text, like the parameters of a request to start a run. */
export type CardValues = { readonly [name: string]: string };

/** Reports unknown parameters and invalid values. */
export function readCardValues(source: LabSource, { card }: LabSections, { parameters }: LabHead): CardValues {
	const given = card.parameters ?? {};
	const names = Object.keys(given).map(normaliseDashes);
	const values = resolveVariantValues(source, parameters.entries, given, ["card", "parameters"]);
	const chosen = [...values].filter(([name]) => findIgnoringCase(name, names) !== undefined);
	return Object.fromEntries(chosen.map(([name, value]) => [name, String(value)]));
}

/** Whether the card's suggestion fits the run. A variant can change anything that the suggestion relies on. */
export const matchesCard = ({ variant, parameters }: Plan, values: CardValues): boolean =>
	variant === "" && Object.entries(values).every(([name, value]) => String(parameters[name]) === value);
