/** UI strings for a course on a learning platform. The page never knows that the platform has saved anything. */

const onlyHere = "Your latest work is only in this browser.";

export const platformStrings = {
	platform: {
		status: {
			noWork: "As you work, a copy of your answers is sent to your learning platform.",
			unchanged: "This browser and your learning platform had the same answers when you opened this page.",
			pending: "Your latest answers will be sent to your learning platform in a moment.",
			sending: "Your answers are on their way to the platform. Keep this page open.",
		},
		sent: (time: string) => `Your answers were sent to your learning platform at ${time}.`,
		finished: "Your work was removed from this computer",
		finishedAdvice: "Close this page, and log out of your learning platform.",
		problems: {
			offline: {
				text: `You are offline. ${onlyHere}`,
				advice: "Download it, or reload this page when you are online again.",
			},
			refused: {
				text: `Your learning platform did not accept your work. ${onlyHere}`,
				advice:
					"Quorate tries again for a minute. If this message stays, download your progress, then reload this page and log in.",
			},
			stopped: {
				text: `Your work was not sent to your learning platform. ${onlyHere}`,
				advice: "Reload this page to send it. That also keeps what you have done on another device since then.",
			},
			tooLarge: {
				text: `Your work no longer fits on your learning platform. ${onlyHere}`,
				advice: "Download it, to keep it safe and to continue on another device.",
			},
			failed: {
				text: "Quorate could not make the copy for your learning platform, so it is not sending your work.",
				advice: "Download your progress, then reload this page.",
			},
			damaged: {
				text: `The copy on your learning platform cannot be read, so Quorate does not overwrite it. ${onlyHere}`,
				advice: "Download your progress, and tell your teacher.",
			},
			newer: {
				text: `The copy on your learning platform is from a newer Quorate, so this page does not overwrite it. ${onlyHere}`,
				advice: "Download your progress, and ask your teacher for a package from the newer Quorate.",
			},
		},
		mayDiscardWork: {
			text: "Your learning platform has opened this course in review or no-credit mode, so it may not keep new work.",
			advice: "Your work stays in this browser. Download your progress before you leave.",
		},
		omitted: {
			earlierCode: "Earlier versions of your programs no longer fit on your learning platform.",
			finishedPractice:
				"Earlier versions of your programs, and your answers in finished practice lessons, no longer fit on your learning platform.",
		},
		omittedAdvice: "They stay in this browser, and in the progress that you download.",
		notCopied: "Runs and your own labs are not sent. Sending is not handing in.",
		about: "Where your work is",
		offerTitle: "Is this your work?",
		offer: (names: string) => `This browser has more work, under the name “${names}”.`,
		offerHint: "If you add it to yours, you cannot take it out again.",
		adopt: "Yes, add it to my work",
		decline: "No, it is not mine",
		declineEffect: "Quorate will not offer this work to you again.",
		adopted: "The work was added to yours.",
	},
} as const;
