/** UI strings for the lesson drawing of processes. */
const jobs = new Map([
	["ping", "sends pings"],
	["echo", "answers pings"],
	["misbehaving", "has a bug"],
]);

export const lessonProcessStrings = {
	process: "Process",
	newProcess: "New process",
	ended: "Process has ended",
	service: (name: string) => `Service: ${jobs.get(name) ?? name}`,
	pings: (answered: number, failed: number) => `${answered} answered, ${failed} unanswered`,
} as const;
