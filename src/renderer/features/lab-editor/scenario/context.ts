/** React hooks for the scenario of the lab that is being edited. */
import { useStore } from "../../../state/store.ts";
import { useEditing } from "../context.ts";
import { type ScenarioEditing, type ScenarioState, scenarioEditingOf } from "../state/scenario-editing.ts";

export function useScenarioEditing(): ScenarioEditing {
	return scenarioEditingOf(useEditing());
}

export function useScenarioState<Part>(select: (state: ScenarioState) => Part): Part {
	return useStore(useScenarioEditing().store, select);
}
