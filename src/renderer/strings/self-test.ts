/** Why a step of the self-test failed or was skipped. */
export const selfTestStrings = {
	labNotSaved: "The lab was not saved.",
	runClosed: "The window no longer shows the run.",
	sharedThreads: (nodes: number, threads: number): string => `Nodes: ${nodes}, but threads: ${threads}.`,
	eventsMissing: (saved: number, total: number): string => `The file has ${saved} of ${total} events.`,
	notVerified: "Running the session again did not give the same events.",
	thisStep: "This step",
	pythonBroken: (cause: string): string => `Python does not work. ${cause}`,
	runUnfinished: "The run did not reach its end.",
	wrongOutput: (printed: readonly string[], expected: readonly string[]): string =>
		`The programs printed ${JSON.stringify(printed)} instead of ${JSON.stringify(expected)}.`,
};
