/** Attempts at the tasks of the chapter "One at a time". */
import type { TaskCases } from "./task-case.ts";

export const oneAtATime: TaskCases = {
	"mutual-exclusion": {
		"wait:1": {
			solutions: [
				["pause node-2", "resume node-2"],
				["pause node-1", "pause node-4", "resume node-1", "resume node-4"],
				// Nothing is sent while the link is cut, so nothing is lost.
				["pause node-5", "cut node-1 node-2", "heal node-1 node-2", "resume node-5"],
			],
			mistakes: [
				["pause node-2", "wait"],
				["pause node-1", "pause node-4", "resume node-1"],
			],
			deadEnds: [
				["crash node-2"],
				["crash node-5", "restart node-5"],
				["pause node-2", "crash node-4", "resume node-2"],
				["cut node-1 node-2", "heal node-1 node-2"],
			],
		},
		price: { solutions: [["10"]], mistakes: [["9"], ["11"]] },
	},
	deadlock: {
		patience: { solutions: [["100"], ["50"]], mistakes: [["2000"]] },
		probe: { solutions: [["100"], ["50"]], mistakes: [["2000"]] },
	},
	tickets: {
		"wait:1": {
			solutions: [
				["crash server", "restart server"],
				["pause server", "crash server", "wait", "restart server"],
			],
			mistakes: [
				["crash server", "wait"],
				["pause server", "resume server"],
				["crash client-1", "restart client-1"],
			],
		},
		missing: {
			solutions: [["cut client-1 server"], ["pause server"]],
			mistakes: [["crash client-1"]],
			deadEnds: [["crash server"], ["crash server", "restart server"]],
		},
	},
};
