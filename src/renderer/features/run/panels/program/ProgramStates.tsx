/** The state that each program of the run in `RunContext` shows at the displayed time. Fills its parent. */
import type { ReactElement } from "react";
import { nodeStateOf } from "../../../../../drawing/node-state.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { strings } from "../../../../strings.ts";
import { NodeStateText } from "../Icons.tsx";
import { Fields } from "./Fields.tsx";
import { useProgramSteps } from "./use-program-steps.ts";
import "./program.css";

const labels = strings.programSteps;

export function ProgramStates(): ReactElement {
	const { reply, isStale, failure } = useProgramSteps();
	const states = reply?.states ?? [];
	const showsNothing =
		states.some(({ state }) => state !== null) && states.every(({ state }) => state === null || state === "{}");
	const problem =
		failure ||
		(isStale ? labels.repeating : reply?.stateProblem == null ? "" : labels.stateProblems[reply.stateProblem]);
	const notice =
		problem ||
		(reply === null ? labels.loading : showsNothing ? labels.noState : states.length === 0 ? labels.notStarted : "");
	return (
		<Scroll label={labels.states} className="scroll program-states">
			{notice !== "" && <p className="soft step-notice">{notice}</p>}
			{problem === "" && (
				<table>
					<tbody>
						{states.map(({ node, state }) => (
							<StateRow key={node} node={node} state={state} isCurrent={reply?.step?.node === node} />
						))}
					</tbody>
				</table>
			)}
		</Scroll>
	);
}

/** @param isCurrent the node made the displayed step */
function StateRow({
	node,
	state,
	isCurrent,
}: {
	readonly node: number;
	readonly state: string | null;
	readonly isCurrent: boolean;
}): ReactElement {
	const { plan } = useRun();
	const status = useRunState(({ listed }) => {
		const view = listed?.view.nodes[node];
		return view === undefined ? "up" : nodeStateOf(view, { isLeader: false, isSuspected: false });
	});
	return (
		<tr aria-current={isCurrent ? "step" : undefined}>
			<th scope="row">{plan.nodes[node]?.name}</th>
			<td>
				{status !== "up" && <NodeStateText state={status} />} <Fields json={state} node={node} />
			</td>
		</tr>
	);
}
