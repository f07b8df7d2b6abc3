/** The "Steps" view of the run screen: the displayed step beside the states of all programs, or their log. */
import type { ReactElement } from "react";
import { runsOnlyModules } from "../../../../../shared/projection/program-nodes.ts";
import { useRun } from "../../../../parts/context.ts";
import { ProgramLog } from "./ProgramLog.tsx";
import { ProgramStates } from "./ProgramStates.tsx";
import { ProgramSteps } from "./ProgramSteps.tsx";

export function ProgramStage(): ReactElement {
	const { plan } = useRun();
	return (
		<div className="program-stage">
			<div>
				<ProgramSteps />
				{runsOnlyModules(plan) ? <ProgramLog /> : <ProgramStates />}
			</div>
		</div>
	);
}
