/** The run whose time, lists and search the screen shows. In a comparison, the right run follows the left one. */
import { useApp, useRun } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import type { RunController } from "../state/run-controller.ts";

export function useLeadingRun(): RunController {
	const run = useRun();
	return useStore(useApp().store, ({ beside }) => (beside?.other === run ? beside.current : run));
}
