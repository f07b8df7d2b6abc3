/** Attempts at the tasks of the chapter "One system". */
import { laptopCommand, type TaskCases } from "./task-case.ts";

const openBudget = laptopCommand("open budget.pdf");

export const oneSystem: TaskCases = {
	"who-has-my-file": {
		"wait:1": {
			solutions: [
				[laptopCommand("whereis budget.pdf")],
				[laptopCommand("where is budget.pdf"), laptopCommand("whereis budget.pdf")],
			],
			mistakes: [[laptopCommand("whereis budgte.pdf")], [laptopCommand("whereis")], [openBudget]],
		},
		"wait:2": {
			solutions: [
				["crash ireland-1", openBudget],
				["crash tokyo-1", openBudget],
				["restart texas-1", "crash tokyo-1", "crash ireland-1", openBudget],
			],
			mistakes: [
				[openBudget],
				["crash ireland-1", "wait"],
				["crash ireland-1", laptopCommand("open budgte.pdf")],
				[laptopCommand("open budgte.pdf"), "crash ireland-1"],
				["crash ireland-1", "crash tokyo-1", openBudget],
				["cut laptop ireland-1", "cut laptop tokyo-1", openBudget],
				[laptopCommand("rm budget.pdf"), openBudget],
			],
		},
		repair: {
			solutions: [
				["restart texas-1", openBudget],
				["restart ireland-1", openBudget],
			],
			mistakes: [[openBudget], ["restart texas-1", laptopCommand("open budgte.pdf")]],
		},
	},
	"shared-memory-or-messages": { nodes: { solutions: [["8"], ["4", "12", "8"]], mistakes: [["7"], ["9"]] } },
	"which-event-came-first": {
		error: { solutions: [["499"]], mistakes: [["500"], ["100"]] },
		same: {
			solutions: [["cut A B"]],
			mistakes: [[]],
			deadEnds: [["wait"], ["crash B"], ["crash A"], ["pause B"], ["pause A", "resume A"]],
			lateSolutionSkipReason: "expires",
		},
	},
};
