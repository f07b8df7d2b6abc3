/** Guards input that exists only in this tab. */
import { useEffect } from "react";

/** Makes the browser ask before the tab is closed or reloaded. */
export function useConfirmUnload(isActive: boolean): void {
	useEffect(() => {
		// Electron shows no prompt, and would silently refuse to close.
		if (!isActive || window.quorate !== undefined) return;
		const confirm = (event: BeforeUnloadEvent): void => event.preventDefault();
		window.addEventListener("beforeunload", confirm);
		return () => window.removeEventListener("beforeunload", confirm);
	}, [isActive]);
}
