/** Texts of the Help panel. */
import { pluralise } from "../../../shared/plural.ts";
import { modifierNames } from "../../strings/key-names.ts";

export const helpStrings = {
	help: {
		title: "Help",
		open: "Open the manual",
		close: "Close Help",
		back: "Back",
		contents: "Contents",
		widen: "Fill the window",
		thisScreen: "About this screen",
		search: "Search the manual",
		results: (count: number) => (count === 0 ? "Nothing found. Try other words." : pluralise(count, "result")),
		page: "Page of the manual",
		copy: "Copy code",
		copied: "Copied.",
		copyByKeys: `Selected. Press ${modifierNames.command}+C to copy.`,
	},
} as const;
