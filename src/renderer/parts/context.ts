/** React contexts and hooks for the app controller and the current run. */
import { createContext, useContext } from "react";
import type { AppController } from "../app/app-controller.ts";
import type { RunController } from "../features/run/state/run-controller.ts";
import type { RunState } from "../features/run/state/run-state.ts";
import { useStore } from "../state/store.ts";

export const AppContext = createContext<AppController | null>(null);
export const RunContext = createContext<RunController | null>(null);

export function useApp(): AppController {
	const app = useContext(AppContext);
	if (app === null) throw new Error("useApp needs an AppContext");
	return app;
}

export function useRun(): RunController {
	const run = useContext(RunContext);
	if (run === null) throw new Error("useRun needs a RunContext");
	return run;
}

export function useRunState<Part>(select: (state: RunState) => Part): Part {
	return useStore(useRun().store, select);
}
