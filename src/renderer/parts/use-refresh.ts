/** Loads data again when the user returns from another window or program, which may have changed it. */
import { useEffect } from "react";

/** Also calls `refresh` at first, and whenever it is another function. */
export function useRefresh(refresh: () => unknown): void {
	useEffect(() => {
		refresh();
		window.addEventListener("focus", refresh);
		return () => window.removeEventListener("focus", refresh);
	}, [refresh]);
}
