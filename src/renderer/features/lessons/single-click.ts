/** Ignores the second click of a double click, which would otherwise hit the button that replaces the pressed one. */
import type { MouseEvent } from "react";

export function singleClick(handle: () => unknown): (event: MouseEvent) => void {
	return ({ detail }) => {
		if (detail <= 1) handle();
	};
}
