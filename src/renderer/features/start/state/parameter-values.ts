/** Resolves the effective value of each lab parameter, and its source, for the new-run dialog. Pure. */
import type { CallReply } from "../../../../contract/calls.ts";

type LabDescription = CallReply<"labs.describe">["lab"];

export interface ResolvedParameter {
	readonly parameter: LabDescription["parameters"][number];
	/** The effective value as text. */
	readonly text: string;
	/** The value that `text` overrides: the variant's for a user's change, otherwise the lab's. */
	readonly defaultText: string;
	/** `unused`: the variant replaces everything that refers to the parameter, so its value has no effect. */
	readonly source: "lab" | "variant" | "user" | "unused";
}

export type ParameterChanges = { readonly [name: string]: string };

/**
 * @param variant variant ID; empty for none
 * @param changes the user's input by parameter name
 */
export function resolveParameters(
	lab: LabDescription,
	variant: string,
	changes: ParameterChanges,
): readonly ResolvedParameter[] {
	const selectedVariant = lab.variants.find(({ id }) => id === variant);
	return lab.parameters.map((parameter): ResolvedParameter => {
		const { name } = parameter;
		const labValue = String(parameter.default);
		const variantValue = String(selectedVariant?.values[name] ?? parameter.default);
		const userValue = changes[name];
		if (selectedVariant?.unused.includes(name)) return { parameter, text: "", defaultText: labValue, source: "unused" };
		if (userValue !== undefined && userValue !== variantValue)
			return { parameter, text: userValue, defaultText: variantValue, source: "user" };
		return {
			parameter,
			text: variantValue,
			defaultText: labValue,
			source: variantValue === labValue ? "lab" : "variant",
		};
	});
}

/** The lab with the defaults of its free play, which apply wherever a variant keeps the lab's value. */
export function withFreePlayDefaults(lab: LabDescription): LabDescription {
	const { parameters, variants, freePlayValues } = lab;
	const replaced = parameters.filter(({ name }) => Object.hasOwn(freePlayValues, name));
	const defaultOf = (parameter: (typeof parameters)[number]): (typeof parameter)["default"] =>
		replaced.includes(parameter) ? (freePlayValues[parameter.name] ?? parameter.default) : parameter.default;
	return {
		...lab,
		// The compiler has checked each value against its parameter's type.
		parameters: parameters.map((parameter) => ({ ...parameter, default: defaultOf(parameter) }) as typeof parameter),
		variants: variants.map((variant) => {
			const kept = replaced.filter((parameter) => variant.values[parameter.name] === parameter.default);
			const values = Object.fromEntries(kept.map((parameter) => [parameter.name, defaultOf(parameter)]));
			return { ...variant, values: { ...variant.values, ...values } };
		}),
	};
}

/** Only the values that the user overrode. */
export function changesToSend(resolved: readonly ResolvedParameter[]): ParameterChanges {
	return Object.fromEntries(
		resolved.flatMap(({ parameter, text, source }) => (source === "user" ? [[parameter.name, text]] : [])),
	);
}

/**
 * The parameters that pass from free play to the scenario. A session does not record who chose a value, so one that
 * equals the card's counts as the card's.
 */
export function withoutCardValues(changes: ParameterChanges, { cardValues }: LabDescription): ParameterChanges {
	return Object.fromEntries(Object.entries(changes).filter(([name, text]) => cardValues?.[name] !== text));
}
