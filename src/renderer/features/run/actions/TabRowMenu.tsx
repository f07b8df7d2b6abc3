/** Lets a view put its menu at the end of the tab row. */
import { createContext, type ReactNode, useContext } from "react";
import { createPortal } from "react-dom";

/** Undefined outside a tab row. Null while the row has no place for the menu. */
export const TabRowEnd = createContext<HTMLElement | null | undefined>(undefined);

/** Outside a tab row, as in the workbench and in lessons, it renders in place. */
export function TabRowMenu({ children }: { readonly children: ReactNode }): ReactNode {
	const end = useContext(TabRowEnd);
	if (end === undefined) return children;
	return end === null ? null : createPortal(children, end);
}
