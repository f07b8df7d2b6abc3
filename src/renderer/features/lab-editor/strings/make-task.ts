/** UI strings of the dialog that makes a design task from a lab. */

import type { Push } from "../../../../contract/pushes.ts";
import { joinWithAnd } from "../../../../shared/command/wording.ts";
import { designLevels } from "../../../../shared/design/levels.ts";
import { pluralise } from "../../../../shared/plural.ts";
import { formatDurationText } from "../../../../shared/time-text.ts";

export const makeTaskStrings = {
	open: "Make a design task…",
	heading: "Make a design task",
	finishFirst: "Finish the lab first. It will be the model solution of your task.",
	intro: "Your lab is the model solution. Students start with a part of it, and build a design that survives.",
	title: "Title",
	goal: "Goal",
	given: "Given nodes",
	givenHint: "They cost nothing and never fail, and students cannot remove them.",
	kinds: "Machines that students can add",
	members: "In your lab",
	cost: "Cost",
	startCount: "At the start",
	budget: "Budget",
	modelCost: (cost: number) => `Your lab costs ${cost}.`,
	settings: "Settings that students can change",
	openCount: (count: number) => (count === 0 ? "" : ` (${count} open)`),
	faults: "Faults to survive",
	faultsHint: "Each is tried in every possible place.",
	faultOrigin: (variant: string | null) => (variant === null ? "From your scenario" : `From the variant “${variant}”`),
	clearedFaults: "Your lab does not pass the task with these faults, so they are left out",
	levels: "The four levels",
	levelList: (firstFault: string | undefined) =>
		designLevels.map(({ title }, index) => `${index + 1}.\u00a0${title}.`).join(" ") +
		(firstFault === undefined ? "" : ` The first fault is: “${firstFault}”`),
	widened: "Your lab is tested with these changes",
	widenedHint: "Students name their own machines, so the task selects all machines with the same role.",
	checks: "Checks that count",
	checksLeftOut: (count: number) =>
		count === 0
			? ""
			: `This leaves out ${pluralise(count, "check")} about a particular machine or a fault of your scenario.`,
	served: "Users must be served after a fault",
	servedHint: ({ faultAtUs, randomDelayUs }: { faultAtUs: number; randomDelayUs: number }) =>
		`Every fault has begun by ${formatDurationText(faultAtUs + randomDelayUs)}. Only requests that begin after that time count.`,
	span: "Requests",
	percentOf: "% of",
	within: "within",
	servedPercent: "Share that must succeed, in %",
	limit: "Time limit for an answer",
	startValues: "Starting values",
	startValuesHint:
		"Students start with these. “Test the task” fills an empty field with a value that fails, if the starting design can run with one. A field that stays empty has the default.",
	modelValue: (values: readonly string[], start: string) =>
		values.includes(start) ? "The same as in your lab" : `Your lab has ${joinWithAnd(values) || "the default"}.`,
	sentence: "What students read about this fault",
	test: "Test the task",
	showResults: "Show the results",
	save: "Save the task",
	cancel: "Cancel the test",
	preparing: "Preparing the test…",
	progress: ({ stage, done, total }: Push<"taskProgress">) =>
		({
			model: `Testing your lab: ${done} of ${pluralise(total, "run")}`,
			start: `Testing the starting design: ${done} of ${pluralise(total, "run")}`,
			neighbours: `Testing similar designs: ${done} of ${total}`,
			faults: `Looking for a fault: ${done} of ${total}`,
			confirming: `A fault broke this design. Confirming the result: round ${done + 1} of ${total}`,
		})[stage],
	passing: (count: number) =>
		count === 0
			? "Your lab passes, and none of the similar designs that were tested does."
			: `Besides your lab, ${pluralise(count, "similar design")} got full marks.`,
	sample: (hasPassing: boolean) =>
		"Each design differs only a little from your lab. This is a sample, so others may pass too." +
		(hasPassing ? " If you mark one as wrong, Quorate looks for a fault that breaks it." : ""),
	outcomes: { failed: "These failed the test", invalid: "These cannot run", untested: "These were not tested" },
	startPasses: "The students' starting design passed too.",
	startAdvice: "Before you save, mark it as wrong, or go back and give them less to start with.",
	defaultsPass: "The default values solve this task.",
	defaultsAdvice:
		"With your lab's machines, students get full marks by emptying the open settings, and an empty field shows its default. Use other values in your lab, and add a fault that breaks the defaults.",
	markWrong: "Mark as wrong",
	marked: "Marked as wrong",
	faultFound: (evidence: string) => `Your lab survives this fault, but this design fails. ${evidence}`,
	noFault: (count: number) =>
		`Quorate tried ${pluralise(count, "fault")}, and found none that reliably breaks this design but not your lab. Try a stricter check or time limit.`,
	addFault: "Add the fault",
	toForm: "Back to the form",
	reopened: (lesson: string) =>
		`Saving changes the task ${lesson} in your library, and keeps your hints and questions.`,
	taken: (lesson: string) =>
		`Your library already has a lesson named ${lesson}. If you replace it, it moves to the library's trash folder.`,
	replace: "Replace the lesson",
	keepBoth: "Keep both",
	toLab: "Back to the lab",
	saved: (lesson: string) =>
		`Your lab passes the test, and the starting design fails it. The task is now in your library as ${lesson}. You will find it on the start page, and under “Make an assignment”.`,
	noPoints: (levels: readonly string[]) =>
		`Students get no points for ${joinWithAnd(levels.map((title) => `“${title}”`))}, because the starting design already does that.`,
	tryTask: "Try the task",
};
