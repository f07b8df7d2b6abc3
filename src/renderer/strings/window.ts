/** UI strings of the window as a whole: general buttons, the text size menu, background jobs and errors. */
import { pluralise } from "../../shared/plural.ts";

export const windowStrings = {
	app: {
		name: "Quorate",
		connecting: "Connecting…",
		connectionLost: "Connection lost",
		unreadableFiles: (names: readonly string[]) =>
			`Quorate could not read ${names.slice(0, 5).join(", ")}${names.length > 5 ? ` and ${names.length - 5} more` : ""}.`,
		unreadableAdvice: "A file may be open in another program, or you may have no permission to read it.",
		connectionEnded: "The connection to Quorate has ended",
		connectionExpired: "Quorate is still running, but this page was disconnected for too long. Reload it to continue.",
		reload: "Reload",
		reopenAssignment: "Open the file of the assignment again to continue. Your answers are saved.",
		dismiss: "Dismiss",
		earlierNotes: (count: number) => `${pluralise(count, "earlier message")}`,
		close: "Close",
		picture: "Picture",
		enlargePicture: "Enlarge picture",
		cancel: "Cancel",
		theme: { light: "Light", dark: "Dark", system: "System setting" },
		themeButton: (name: string) => `Colours: ${name}`,
		about: (version: string, engine: number) =>
			`Quorate ${version}, engine ${engine}. MIT licence. The licences of its libraries and fonts are in THIRD-PARTY-NOTICES.txt.`,
		aboutButton: "About Quorate",
		home: "All labs and sessions",
	},
	narrow: {
		fold: "Enlarge the drawing",
		widerScreen: "This page needs a wider screen. Swipe sideways to see all of it.",
		widerFrame: "This page needs more room. Select Full screen at the top, or scroll sideways.",
	},
	fullScreen: {
		enter: "Full screen",
		exit: "Exit full screen",
		forbidden: "This site does not allow Quorate to use the full screen.",
		unsupported: "This browser cannot show a page in full screen.",
		refused: "The browser refused to switch to full screen.",
		askForLink: "For more room, ask your teacher for a link that opens Quorate in its own tab.",
		askForWindow: "For more room, ask your teacher to set this activity to open in a new window.",
	},
	textSize: {
		button: "Text size",
		names: { compact: "Compact", normal: "Normal", large: "Large" },
	},
	table: {
		found: (count: number, all: number) => `${count} of ${all}`,
		sortAgain: "Sort again",
	},
	job: {
		verify: "Verifying",
		export: "Exporting",
		coupling: "Measuring this computer",
		same: "Verified: all events match.",
		differs: "Verification failed: events differ.",
		partly: "Partly verified.",
		nothing: "Not verified.",
		cancelled: "Cancelled",
	},
	errors: {
		unknown: "Internal error in the window",
		reloadAdvice: "Your runs continue, and their sessions are saved. Reload the window.",
	},
} as const;
