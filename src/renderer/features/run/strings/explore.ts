/** UI strings for the frame of the run screen: top bar and side column. */
import { fileEditorStrings } from "./file-editor.ts";
import { freePlayStrings } from "./free-play.ts";

export const exploreStrings = {
	fileEditor: fileEditorStrings,
	freePlay: freePlayStrings,
	explore: {
		menu: "Menu",
		branches: "Branches",
		aboutLab: "About this lab",
		thisRun: "This run",
		appearance: "Appearance",
		help: "Help",
		manual: "Manual",
		showKeys: "Show all keys",
		showBranches: "Show all branches",
		closePanel: "Close the panel",
		openTerminal: "Open the terminal",
		closeTerminal: "Close the terminal",
		isRunning: (command: string) => `${command} is running`,
		tools: "Tools",
		toLesson: "Lesson",
		toLabs: "Labs",
	},
} as const;
