/** UI strings for a step's text: scrolling it, and its walkthroughs. */
import { walkthroughStrings } from "./walkthrough.ts";

export const lessonTextStrings = {
	lessonText: {
		more: { above: "More above", below: "More below" },
	},
	walkthrough: walkthroughStrings,
} as const;
