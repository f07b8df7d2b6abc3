/** Words that readers search for, and the manual's words for the same thing. Pure. */
export const synonyms: readonly (readonly [typed: string, inManual: string])[] = [
	["debug debugging", "debugger"],
	["rewind", "slider"],
	["shortcut hotkey", "keyboard"],
	["vscode", "editor"],
	["color", "colour"],
	["reboot", "restart"],
	["netsplit", "partition"],
	["rubric", "criteria"],
	["plagiarism", "similar copying"],
	["lms blackboard", "learning platform"],
	["privacy gdpr", "remove class computer"],
];
