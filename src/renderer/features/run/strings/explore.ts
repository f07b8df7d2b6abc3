/** UI strings for the frame of the run screen: top bar, drawer and side panel. */
import { freePlayStrings } from "./free-play.ts";

export const exploreStrings = {
	freePlay: freePlayStrings,
	explore: {
		menu: "Menu",
		export: "Export…",
		showKeys: "Show all keys",
		showBranches: "Show all branches",
		details: "Timeline and details",
		hideDetails: "Hide the details",
		closePanel: "Close the panel",
		openTerminal: "Open the terminal",
		closeTerminal: "Close the terminal",
		closeDrawer: "Close the drawer",
		drawerHeight: "Height of the drawer",
		addBelow: "Add a view below",
		closeBelow: (view: string) => `Close ${view.toLowerCase()} below`,
		fillWindow: "Fill the window",
		morePanels: "More",
		morePanelsLabel: "More panels",
		widenPanel: "Widen panel",
		more: "More…",
		toLesson: "Lesson",
		toLabs: "Labs",
	},
} as const;
