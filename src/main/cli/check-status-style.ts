/** Terminal styles for check statuses. Colour only repeats what the label says. */
import { type CheckStatus, checkStatusLabels } from "../../shared/check/result.ts";
import type { Style } from "./terminal.ts";

export const checkStatusStyles: { readonly [status in CheckStatus]: readonly Style[] } = {
	passed: ["green"],
	failed: ["red", "bold"],
	undecided: ["yellow", "bold"],
	soFar: ["green"],
	open: ["dim"],
};

/** Length of the longest status label. */
export const checkStatusWidth = Math.max(...Object.values(checkStatusLabels).map(({ length }) => length));
