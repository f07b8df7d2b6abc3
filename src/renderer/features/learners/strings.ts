/** UI strings for the learner menu and its dialogs. */
import { joinWithAnd } from "../../../shared/command/wording.ts";
import { pluralise } from "../../../shared/plural.ts";
import { archiveExtension } from "../../../shared/text/file-kind.ts";

export const learnerStrings = {
	learner: {
		dialogTitle: "Who is working?",
		names: joinWithAnd,
		nameless: "Without a name",
		name: (number: number) => `Name ${number}`,
		hint: "One to three names.",
		savedHint: "Your answers, progress and sessions are saved on this computer, for these names.",
		namelessHint: "All who work without a name share their progress and sessions.",
		welcomeBack: "Welcome back",
		continueNameless: "Continue without a name",
		otherLearners: "Continue as",
		search: "Find your name",
		noMatch: "No name matches. Check the spelling, or begin with a new name.",
		summary: (begun: number, done: number, saved: string) =>
			`${pluralise(begun, "lesson")} begun, ${done} done · ${saved}`,
		student: (name: string, number: string) => (number === "" ? name : `${name}, number ${number}`),
		sameNamePrompt: "You may have worked here before. Is this you?",
		continueAs: (names: string) => `Continue as ${names}`,
		beginSeparately: "No, start separately",
		begin: "Begin",
		save: "Save",
		beginNameless: "Work without a name",
		fromFile: "Continue with a file…",
		menu: (people: string) => `Working: ${people}`,
		change: "Change names…",
		saveFile: "Save progress for another computer…",
		switchLearner: "Somebody else is working…",
		reset: "Begin all lessons again…",
		finish: "Finish on this computer…",
		fileName: (people: string) => `Quorate progress${people === "" ? "" : ` ${people}`} (not for handing in).json`,
		archiveName: (people: string) =>
			`Quorate work${people === "" ? "" : ` ${people}`} (not for handing in)${archiveExtension}`,
		hiddenSessions: "Sessions that were saved under a name appear only for that name.",
		selectName: "Select your name…",
		continued: (people: string) =>
			people === ""
				? "You continue with the progress of the file."
				: `Welcome, ${people}. You continue with the progress of the file.`,
		restored: (people: string) => `Welcome, ${people}. The answers of your hand-in are restored.`,
		handInTitle: (assignment: string) => `Hand-in for ${assignment}`,
		handInHint:
			"If this is your hand-in, you can continue with its answers. Any newer answers on this computer are kept.",
		noAnswers: "This hand-in has no answers.",
		onlyLook: "Look at the run",
		notAHandIn: "The progress file is for continuing on another computer. Do not send it to your teacher.",
		handInAdvice: "To hand in, open the assignment and press “Save the file to hand in…”.",
		notHandedIn: "Your latest work on an assignment is not saved for handing in. Finishing does not hand it in.",
		checkHandIn: "Before you finish, check that you have your file to hand in. Quorate cannot see your downloads.",
		incompleteFile: "Your latest answers could not be saved, so they are missing from the file.",
		emptyFile: (name: string) => `“${name}” is empty.`,
		largeFile: (name: string, megabytes: number) =>
			`“${name}” is too large. A progress file has at most ${megabytes} MB.`,
		unreadable: (files: number) => `${pluralise(files, "file")} with earlier progress cannot be loaded`,
		noProgressAdvice: "To get a progress file, select “Save progress for another computer…” on the start page.",
		resetTitle: "Begin all lessons again?",
		resetText: "Answers and progress of all lessons are deleted. The names stay.",
		resetNow: "Delete answers and progress",
		finishTitle: "Finish on this computer",
		finishText:
			"Save your progress, sessions and labs in one file. You can continue with it on another computer. Once you have the file, you can remove your work from this one.",
		finishNameless:
			"Save your progress in a file. You can continue with it on another computer. Once you have the file, you can remove your progress from this one. Sessions without a name stay here.",
		finishDownload: "Is the file in your downloads? Take it with you, then remove your work from this computer.",
		finishSaved: "The file is saved. Can you reach it from another computer? Then remove your work from this one.",
		finishLoss: "Without a file, you lose your answers, code, sessions and labs. They do not go to the trash.",
		finishSave: "Save and finish",
		finishRemove: "Remove from this computer",
		finishUnsaved: "Remove without saving…",
		finishDelete: "Delete my work",
		finishBack: "Back",
		removed: "Your names and your work were removed from this computer.",
		removedFromPage: "Your names and your work were removed from this page.",
		otherPages: "Other Quorate pages in this browser may still have a copy. To remove it, finish there too.",
	},
} as const;
