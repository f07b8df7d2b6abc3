/** React context and hooks for the lab that is being edited. */
import { createContext, useContext } from "react";
import { useStore } from "../../state/store.ts";
import type { EditingState } from "./state/editing-state.ts";
import type { LabEditing } from "./state/lab-editing.ts";

export const EditingContext = createContext<LabEditing | null>(null);

export function useEditing(): LabEditing {
	const editing = useContext(EditingContext);
	if (editing === null) throw new Error("useEditing needs an EditingContext");
	return editing;
}

export function useEditingState<Part>(select: (state: EditingState) => Part): Part {
	return useStore(useEditing().store, select);
}
