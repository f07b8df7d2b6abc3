/** Resolves the effective value of each lab parameter, and its source, for the new-run dialog. Pure. */
import type { CallReply } from "../../shared/contract/calls.ts";

type LabDescription = CallReply<"labs.describe">["lab"];

export interface ShownParameter {
	readonly parameter: LabDescription["parameters"][number];
	/** The effective value as text. */
	readonly text: string;
	/** The value that `text` overrides: the variant's for a user's change, otherwise the lab's. */
	readonly usual: string;
	/** `unused`: the variant replaces everything that refers to the parameter, so its value has no effect. */
	readonly by: "lab" | "variant" | "user" | "unused";
}

export type Changes = { readonly [name: string]: string };

/**
 * @param variant variant ID; empty for none
 * @param changes the user's input by parameter name
 */
export function shownParameters(lab: LabDescription, variant: string, changes: Changes): readonly ShownParameter[] {
	const chosen = lab.variants.find(({ id }) => id === variant);
	return lab.parameters.map((parameter): ShownParameter => {
		const { name } = parameter;
		const labValue = String(parameter.default);
		const variantValue = String(chosen?.values[name] ?? parameter.default);
		const typed = changes[name];
		if (chosen?.unused.includes(name)) return { parameter, text: "", usual: labValue, by: "unused" };
		if (typed !== undefined && typed !== variantValue) return { parameter, text: typed, usual: variantValue, by: "user" };
		return { parameter, text: variantValue, usual: labValue, by: variantValue === labValue ? "lab" : "variant" };
	});
}

/** Only the values that the user overrode. */
export function changesToSend(resolved: readonly ShownParameter[]): Changes {
	return Object.fromEntries(resolved.flatMap(({ parameter, text, by }) => (by === "user" ? [[parameter.name, text]] : [])));
}
