/** Attempts at the tasks of the chapter "Share the work". */
import type { TaskCases } from "./task-case.ts";

export const shareTheWork: TaskCases = {
	"load-balancer": {
		"wait:1": {
			solutions: [
				["crash web-1", "crash web-2"],
				["crash web-5", "crash web-4"],
			],
			mistakes: [["crash web-1", "wait"], ["crash balancer"], ["cut crowd balancer"]],
		},
		refuse: {
			solutions: [["crash balancer"], ["cut crowd balancer"], ["crash web-1", "pause balancer"]],
			mistakes: [["crash crowd"], ["crash web-1", "crash web-2", "crash web-3", "crash web-4"]],
		},
	},
	"fifty-servers": {
		enough: { solutions: [["50"], ["55"]], mistakes: [["40"], ["48"]] },
		smallest: { solutions: [["47"]], mistakes: [["46"], ["48"]] },
	},
	"slowest-answer": { fewer: { solutions: [["5"], ["2"]], mistakes: [["30"]] } },
	"job-goes-on": {
		again: {
			solutions: [
				["crash machine-1", "crash machine-2"],
				["crash machine-2", "crash machine-1", "crash machine-3"],
			],
			mistakes: [
				["crash machine-1", "wait"],
				["crash machine-3", "crash machine-4"],
			],
			lateSolutionSkipReason: "expires",
		},
	},
};
