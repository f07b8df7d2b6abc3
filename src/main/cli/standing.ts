/** Terminal styles for check statuses. Colour only repeats what the label says. */
import { type Standing, standingWords } from "../../shared/check/result.ts";
import type { Style } from "./terminal.ts";

export const standingStyles: { readonly [status in Standing]: readonly Style[] } = {
	passed: ["green"],
	failed: ["red", "bold"],
	undecided: ["yellow", "bold"],
	soFar: ["green"],
	open: ["dim"],
};

/** Length of the longest status label. */
export const standingWidth = Math.max(...Object.values(standingWords).map(({ length }) => length));
