/** UI strings for a host that lacks some capabilities. */
export const hostStrings = {
	host: {
		subjects: {
			run: "This run",
			lesson: "This lesson",
			assignment: "This assignment",
			program: "This program",
		},
		viewOnly: "Here you can play it and step through it, but you cannot explain it or branch.",
		continueInstalled: "To do those parts, save your progress as a file and open it there.",
		markElsewhere: "To mark hand-ins, use the installed Quorate.",
		oneThread: "In this page, all nodes share one thread. The installed Quorate can give each node its own.",
		reminder: "Your work is saved only in this browser, which may clear it. Download it before you leave.",
		safariRule: "Safari may delete your work after seven days of use without a visit to this site.",
		nothingSaved: "This page is a replay, so it saves nothing. Download what you want to keep.",
		download: "Download progress",
		about: "About this page",
		licences: "Licences of the libraries in this page",
	},
	frame: {
		download: {
			forbidden: "The frame around this page forbids downloads, so the file was not saved.",
			unknown: "Check that the file is in your downloads. The frame around this page may have blocked it.",
		},
		print: {
			forbidden: "The frame around this page forbids printing.",
			unknown: "If no print dialog opened, the frame around this page may have blocked it.",
		},
		noTabs: (address: string) => `The frame around this page forbids new tabs. Copy the address: ${address}`,
		linkMayFail: (address: string) => `The frame around this page may block the link. If so, copy it: ${address}`,
		noDownloads: "The frame around this page forbids downloads, so you cannot download your work or a file to hand in.",
		noLeavePrompt: "In this frame, Quorate cannot warn you before you leave the page with unsaved changes.",
		noClipboard: "The browser does not let Quorate use the clipboard on this page.",
		copyByHand: (text: string) => `Copy it from here: ${text}`,
		ifBlocked: (advice: string) => `What to do in that case: ${advice}`,
		openTab: (address: string) => `Open ${address} in a tab of its own. That tab may not have the work you did here.`,
		askTeacher: "Ask your teacher to let this page open in a new window.",
	},
} as const;
