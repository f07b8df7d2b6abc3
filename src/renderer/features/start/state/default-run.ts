/** The run that one click on a lab starts. Pure. */
import type { CallRequest } from "../../../../contract/calls.ts";
import { initialSpeed } from "../../../maths/speed-scale.ts";
import type { LabSummary } from "../../../state/contract-types.ts";

export const defaultSeed = 42;

export type StartableLab = Pick<LabSummary, "id" | "durationUs">;

export function defaultRunRequest({ id, durationUs }: StartableLab): CallRequest<"runs.start"> {
	return {
		lab: id,
		variant: null,
		seed: defaultSeed,
		parameters: {},
		untilUs: null,
		detail: "full",
		story: [],
		speed: initialSpeed(durationUs),
		startPaused: false,
		exploreRaces: false,
		session: null,
	};
}
