/** React context and hooks for the workbench's controller. */
import { createContext, useContext } from "react";
import { useStore } from "../../state/store.ts";
import type { WorkbenchController, WorkbenchState } from "./state/workbench-controller.ts";
import type { CodeInputs } from "./state/workbench-run.ts";

export const WorkbenchContext = createContext<WorkbenchController | null>(null);

export function useWorkbench(): WorkbenchController {
	const workbench = useContext(WorkbenchContext);
	if (workbench === null) throw new Error("useWorkbench needs a WorkbenchContext");
	return workbench;
}

export function useWorkbenchState<Part>(select: (state: WorkbenchState) => Part): Part {
	return useStore(useWorkbench().store, select);
}

/** Whether the code or the lab has changed since a run or test had these inputs. */
export function useIsOutdated(inputs: CodeInputs | undefined): boolean {
	const workbench = useWorkbench();
	useStore(workbench.source.store, ({ labText }) => labText);
	return useStore(workbench.files.store, () => inputs !== undefined && !workbench.isCurrent(inputs));
}

/** False if the lab's programs are all WebAssembly modules. */
export const useHasCode = (): boolean => useStore(useWorkbench().files.store, ({ texts }) => texts.size > 0);
