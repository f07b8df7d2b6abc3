/** Withholds the tools that an assignment turns off for the displayed run. */
import { type ReactNode, useEffect, useState } from "react";
import { strings } from "../strings.ts";
import { useApp, useRun } from "./context.ts";
import { Dialog } from "./Dialog.tsx";

/** @returns the title of the assignment that turns them off; null if none does; undefined until that is known */
export function useSolverLock(): string | null | undefined {
	const app = useApp();
	const { labId } = useRun().plan;
	const [lock, setLock] = useState<string | null>();
	useEffect(() => void app.attempt(app.findSolverLock(labId)).then(setLock), [app, labId]);
	return lock;
}

/** Shows a tool's dialog, or one that says why the tool is off. */
export function SolverGate({ children }: { readonly children: ReactNode }): ReactNode {
	const app = useApp();
	const lock = useSolverLock();
	if (lock === undefined) return null;
	if (lock === null) return children;
	return (
		<Dialog title={strings.solvers.title} onClose={() => app.openDialog(null)}>
			<p>{strings.solvers.off(lock)}</p>
			<p className="soft">{strings.solvers.until}</p>
		</Dialog>
	);
}
