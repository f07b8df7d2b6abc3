/** The "Steps" view of the run screen: the displayed step beside the states of all programs. */
import type { ReactElement } from "react";
import { ProgramStates } from "./ProgramStates.tsx";
import { ProgramSteps } from "./ProgramSteps.tsx";

export function ProgramStage(): ReactElement {
	return (
		<div className="program-stage">
			<div>
				<ProgramSteps />
				<ProgramStates />
			</div>
		</div>
	);
}
