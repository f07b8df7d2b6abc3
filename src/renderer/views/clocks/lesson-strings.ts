/** UI strings for the clocks lesson drawing and its captions. */
export const lessonClocksStrings = {
	clocks: "Clocks of the nodes",
	clock: (name: string) => `Clock of ${name}`,
	exact: "right",
	ahead: (time: string) => `${time} fast`,
	behind: (time: string) => `${time} slow`,
	writesTitle: "Texts, in the order in which they were written",
	noWrites: "No text yet",
	writtenBy: (name: string) => `written by ${name}`,
	wallTimestamp: (time: string) => time,
	lamportTimestamp: (count: number) => `number ${count}`,
	kept: "kept",
	discarded: "lost",
} as const;

export const clockCaptionStrings = {
	exact: "exact",
	ahead: (ms: number) => `${ms} ms ahead`,
	behind: (ms: number) => `${ms} ms behind`,
} as const;
