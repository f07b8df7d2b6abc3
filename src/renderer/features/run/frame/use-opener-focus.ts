/** Returns the focus to whatever opened a panel or a tab, when that closes. */
import { useEffect, useState } from "react";
import { currentOpener, focusWorkplace, isFocusLost } from "../../../parts/focus.ts";

export function useOpenerFocus(): void {
	const [opener] = useState(currentOpener);
	useEffect(
		() => () => {
			if (isFocusLost()) opener?.focus({ preventScroll: true });
			if (isFocusLost()) focusWorkplace();
		},
		[opener],
	);
}
