/** The controls that select which steps Previous step and Next step visit. */
import type { ReactElement } from "react";
import { runsOnlyModules } from "../../../../../shared/projection/program-nodes.ts";
import { useRun } from "../../../../parts/context.ts";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";

const labels = strings.programSteps;

export function StepFilters(): ReactElement {
	const { plan, programNodes, programSteps, stepper } = useRun();
	const { reply, node, messageType, skipsUnchanged } = useStore(programSteps.store, (state) => state);
	return (
		<div className="step-filters">
			<select
				className="select"
				aria-label={labels.nodeChoice}
				value={node ?? ""}
				onChange={({ target }) => programSteps.showNode(target.value === "" ? null : Number(target.value))}
			>
				<option value="">{labels.allNodes}</option>
				{programNodes.map((programNode) => (
					<option key={programNode} value={programNode}>
						{plan.nodes[programNode]?.name}
					</option>
				))}
			</select>
			<select
				className="select"
				aria-label={labels.typeChoice}
				title={labels.typeHint}
				value={messageType ?? ""}
				onChange={({ target }) => void stepper.showType(target.value === "" ? null : target.value)}
			>
				<option value="">{labels.allTypes}</option>
				{reply?.messageTypes.map((type) => (
					<option key={type} value={type}>
						{type}
					</option>
				))}
			</select>
			{reply?.stateProblem == null && !runsOnlyModules(plan) && (
				<label title={labels.skipHint}>
					<input
						type="checkbox"
						checked={skipsUnchanged}
						onChange={({ target }) => programSteps.store.set({ skipsUnchanged: target.checked, searchResult: "" })}
					/>
					{labels.skipUnchanged}
				</label>
			)}
		</div>
	);
}
