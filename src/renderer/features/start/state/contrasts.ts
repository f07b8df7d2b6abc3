/**
 * The bundled labs whose card names a failure that their default run prevents, each with the variant that shows it. The
 * list is not in the lab files, because sessions recognise a lab by its text. Pure.
 */
import { strings } from "../../../strings.ts";

export interface Contrast {
	/** The variant in which the failure occurs. */
	readonly variant: string;
	/** The check that detects the failure. */
	readonly check: string;
	readonly names: readonly [failingRun: string, defaultRun: string];
}

const names = strings.contrasts.names;

/** By lab id. */
export const contrasts: ReadonlyMap<string, Contrast> = new Map([
	["split-brain", { variant: "two-writers", check: "one-writer", names: names.fencing }],
	["quorum-of-three", { variant: "no-third-vote", check: "one-writer", names: names.witness }],
	["which-came-first", { variant: "wall-clock", check: "no-update-lost", names: names.clocks }],
	["shopping-cart", { variant: "in-memory", check: "nothing-lost", names: names.carts }],
	["misbehaving", { variant: "loops", check: "nobody-is-stopped", names: names.program }],
]);

/** The name of a variant on its lab's card; otherwise its id. */
export function variantName({ labId, variant }: { readonly labId: string; readonly variant: string }): string {
	const contrast = contrasts.get(labId);
	return contrast?.variant === variant ? contrast.names[0] : variant;
}
