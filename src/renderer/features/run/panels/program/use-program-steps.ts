/** Connects a component to the program steps of the run in `RunContext`. */
import { useEffect } from "react";
import { useRun } from "../../../../parts/context.ts";
import { useStore } from "../../../../state/store.ts";
import type { ProgramStepState } from "../../state/programs/program-step-feed.ts";

/** The step and the states at the run's displayed time. They are fetched only while a component uses them. */
export function useProgramSteps(): ProgramStepState {
	const { programSteps } = useRun();
	useEffect(() => programSteps.watch(), [programSteps]);
	return useStore(programSteps.store, (state) => state);
}
