/** UI strings for the clocks lesson drawing. */
export const lessonClocksStrings = {
	clocks: "Clocks of the nodes",
	clock: (name: string) => `Clock of ${name}`,
	right: "right",
	fast: (time: string) => `${time} fast`,
	slow: (time: string) => `${time} slow`,
	texts: "Texts, in the order in which they were written",
	none: "No text yet",
	by: (name: string) => `written by ${name}`,
	time: (time: string) => time,
	number: (count: number) => `number ${count}`,
	kept: "kept",
	discarded: "lost",
} as const;
