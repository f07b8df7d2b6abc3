/** Withholds the tools that an assignment turns off for the displayed run. */
import { type ReactNode, useEffect, useState } from "react";
import { strings } from "../strings.ts";
import { useApp, useRun } from "./context.ts";
import { Dialog } from "./Dialog.tsx";

type Tool = keyof typeof strings.solvers.names;

/**
 * @param tool all but `search` are turned off together
 * @returns the title of the assignment that turns it off; null if none does; undefined until that is known
 */
export function useSolverLock(tool?: Tool): string | null | undefined {
	const app = useApp();
	const { labId } = useRun().plan;
	const [lock, setLock] = useState<string | null>();
	useEffect(() => {
		void app.attempt(tool === "search" ? app.findSearchLock(labId) : app.findSolverLock(labId)).then(setLock);
	}, [app, labId, tool]);
	return lock;
}

/** Shows a tool's dialog, or one that says why the tool is off. */
export function SolverGate({ tool, children }: { readonly tool: Tool; readonly children: ReactNode }): ReactNode {
	const app = useApp();
	const lock = useSolverLock(tool);
	if (lock === undefined) return null;
	if (lock === null) return children;
	return (
		<Dialog title={strings.solvers.title} onClose={() => app.openDialog(null)}>
			<p>{strings.solvers.toolOff(lock, strings.solvers.names[tool])}</p>
			<p className="soft">{strings.solvers.until}</p>
		</Dialog>
	);
}
