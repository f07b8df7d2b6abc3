/** Hook for the states, faults and marks of nodes and links, for a drawing that places them by itself. */
import type { TopologyScene } from "../../../drawing/topology/topology-scene.ts";
import { useStore } from "../../state/store.ts";
import type { DrawingProps } from "../service-view.ts";
import { describeLessonScene, noCaptions } from "./lesson-scene.ts";

/** @returns null until the run's state is loaded */
export function useBareScene({ run, highlight }: Pick<DrawingProps, "run" | "highlight">): TopologyScene | null {
	const shown = useStore(run.store, (state) => state.shown);
	const nodeRoles = useStore(run.store, (state) => state.nodeRoles);
	const selection = useStore(run.store, (state) => state.selection);
	const source = { plan: run.plan, nodeRoles, selection, selectedToken: undefined, highlight, labCaptions: noCaptions };
	return shown && describeLessonScene({ ...source, shown });
}
