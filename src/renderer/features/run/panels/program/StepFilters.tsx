/** The controls that select which steps Previous step and Next step visit. */
import { X } from "lucide-react";
import type { ReactElement } from "react";
import { runsOnlyModules } from "../../../../../shared/projection/program-nodes.ts";
import { useRun } from "../../../../parts/context.ts";
import { SelectOptions } from "../../../../parts/SelectOptions.tsx";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";

const labels = strings.programSteps;

export function StepFilters(): ReactElement {
	const { plan, programNodes, programSteps, stepper } = useRun();
	const { reply, node, messageType, events, skipsUnchanged } = useStore(programSteps.store, (state) => state);
	return (
		<div className="step-filters">
			{events !== null && (
				<button
					type="button"
					className="button quiet"
					title={labels.allRequests}
					onClick={() => programSteps.filter({ events: null })}
				>
					{labels.oneRequest} <X size={16} aria-hidden="true" />
				</button>
			)}
			<select
				className="select"
				aria-label={labels.nodeChoice}
				value={node ?? ""}
				onChange={({ target }) => programSteps.filter({ node: target.value === "" ? null : Number(target.value) })}
			>
				<option value="">{labels.allNodes}</option>
				<SelectOptions choices={programNodes.map((programNode) => [programNode, plan.nodes[programNode]?.name])} />
			</select>
			<select
				className="select"
				aria-label={labels.typeChoice}
				title={labels.typeHint}
				value={messageType ?? ""}
				onChange={({ target }) => void stepper.showType(target.value === "" ? null : target.value)}
			>
				<option value="">{labels.allTypes}</option>
				<SelectOptions choices={(reply?.messageTypes ?? []).map((type) => [type, type])} />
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
