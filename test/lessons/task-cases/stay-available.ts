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
				["cut server-1 server-2", "wait"],
				["crash server-1", "restart server-1"],
				["pause server-1", "wait"],
			],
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
			],
		},
	},
	"film-goes-on": {
		smallest: { solutions: [["4"]], mistakes: [["3"], ["5"]] },
		answer: { solutions: [["1"]], mistakes: [["2"]] },
	},
	review: { node: { solutions: [["node web-3"]], mistakes: [["node web-2"], ["node door"]] } },
};
