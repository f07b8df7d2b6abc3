/** Whether the displayed run has threads, and why its nodes share one. */
import { useCapability } from "../../../../parts/capabilities.ts";
import { useRun } from "../../../../parts/context.ts";
import { useStore } from "../../../../state/store.ts";
import { type ThreadSituation, threadSituationOf } from "./thread-text.ts";

export function useThreadSituation(): ThreadSituation {
	const { store } = useRun();
	const host = { hasNodeThreads: useCapability("nodeThreads") };
	return {
		phase: useStore(store, (state) => threadSituationOf(state, host).phase),
		sharingText: useStore(store, (state) => threadSituationOf(state, host).sharingText),
	};
}
