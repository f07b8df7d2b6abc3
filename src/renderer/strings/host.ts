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
		nothingSaved: "This page is a replay, so it saves nothing. Download what you want to keep.",
		download: "Download progress",
		about: "About this page",
		licences: "Licences of the libraries in this page",
	},
} as const;
