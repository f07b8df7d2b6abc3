/** Attempts at the tasks of the chapter "Stay available". */
import type { TaskCases } from "./task-case.ts";

export const stayAvailable: TaskCases = {
	"split-brain": {
		lost: { solutions: [["event 1372"], ["event 1414"]], mistakes: [["event 1371"], ["node server-1"]] },
		"no-cut": {
			solutions: [
				["pause server-1", "resume server-1"],
				["pause server-1", "wait", "resume server-1"],
			],
			mistakes: [
				["crash server-1", "restart server-1"],
				["pause server-1", "wait"],
			],
			deadEnds: [["cut server-1 server-2"], ["cut server-1 server-2", "heal server-1 server-2"]],
		},
	},
	quorum: {
		attack: {
			solutions: [
				["pause server-1", "resume server-1"],
				["pause server-1", "wait", "resume server-1"],
			],
			mistakes: [
				["cut server-1 server-2", "heal server-1 server-2"],
				["crash server-1", "restart server-1"],
				["pause witness", "resume witness"],
				["cut server-1 server-2", "cut server-1 witness"],
				["crash server-2", "crash witness"],
			],
		},
	},
	"film-goes-on": {
		smallest: { solutions: [["4"]], mistakes: [["3"], ["5"]] },
		// With 7 s, the film is still interrupted when the run ends.
		answer: { solutions: [["1"]], mistakes: [["2"], ["7"]] },
	},
	review: { node: { solutions: [["node web-3"]], mistakes: [["node web-2"], ["node door"]] } },
};
