/** UI strings of the dialog that makes a design task from a lab. */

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
	settingsHint: "Students start with the default value, not with yours.",
	openCount: (count: number) => (count === 0 ? "" : ` (${count} open)`),
	faults: "Faults to survive",
	faultsHint: "Each is tried in every possible place. They replace the faults of your scenario.",
	levels: "The four levels",
	levelList: (firstFault: string | undefined) =>
		designLevels.map(({ title }, index) => `${index + 1}.\u00a0${title}.`).join(" ") +
		(firstFault === undefined ? "" : ` The first fault is the top one that you select: “${firstFault}”`),
	widened: "Your lab is tested with these changes",
	widenedHint: "Students name their own machines, so the task selects all machines with the same role.",
	checks: "Checks that count",
	checksLeftOut: (count: number) =>
		count === 0
			? ""
			: `This leaves out ${pluralise(count, "check")} about a particular machine or a fault of your scenario.`,
	served: "Users must be served after a fault",
	servedHint: ({ faultAtUs, randomDelayUs }: { faultAtUs: number; randomDelayUs: number }) =>
		`A fault begins between ${formatDurationText(faultAtUs)} and ${formatDurationText(faultAtUs + randomDelayUs)}. Only requests that begin after that time count.`,
	span: "Requests",
	percentOf: "% of",
	within: "within",
	servedPercent: "Share that must succeed, in %",
	limit: "Time limit for an answer",
	save: "Test and save",
	cancel: "Cancel the test",
	preparing: "Preparing the test…",
	progress: ({ design, done, total }: { design: "model" | "start"; done: number; total: number }) =>
		`Testing ${design === "model" ? "your lab" : "the starting design"}: ${done} of ${pluralise(total, "run")}`,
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
