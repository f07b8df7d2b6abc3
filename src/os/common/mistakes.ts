/**
 * A deliberate error that belongs to another algorithm would leave the program correct, and the lab would show that it
 * is harmless.
 */
import type { LabContext } from "../../shared/lab/lab-context.ts";
import { refuseTogether } from "./config/agreement.ts";

export interface MistakeUse<Mistake extends string, Algorithm extends string> {
	readonly service: string;
	readonly mistake: Mistake;
	/** The setting that selects the algorithm. */
	readonly key: string;
	readonly algorithm: Algorithm;
	/** The algorithms that a mistake changes; all, if it is not listed. */
	readonly appliesTo: { readonly [mistake in Mistake]?: readonly Algorithm[] };
}

/**
 * @param lab missing when a node starts, so that a saved session keeps its settings
 * @throws SettingError with the algorithms that the mistake needs
 */
export function refuseIneffectiveMistake<Mistake extends string, Algorithm extends string>(
	lab: LabContext | undefined,
	{ service, mistake, key, algorithm, appliesTo }: MistakeUse<Mistake, Algorithm>,
): void {
	const algorithms = appliesTo[mistake];
	if (lab === undefined || algorithms === undefined || algorithms.includes(algorithm)) return;
	refuseTogether(
		{ service, key: "mistake", value: mistake },
		{ service, key, value: algorithm },
		`the mistake would have no effect; ${key} must be ${algorithms.join(" or ")}`,
	);
}
