/** Texts of a design task. */
import { pluralise } from "../../../../shared/plural.ts";

export const designStrings = {
	design: {
		side: "Beside the plan",
		tabs: { task: "Task", test: "Test", text: "File" },
		checks: "What must hold",
		faults: "Faults to survive",
		aboutLevels: "Each level earns its share of the points, and needs the levels before it.",
		passed: "Your design passes the test.",
		passedEarlier: "Your design passed an earlier test. The task may have changed, so test it again.",
		marked: "Your design is saved. Your teacher tests it with other seeds.",
		changeFirst: "Design it first",

		parts: "Parts",
		add: "Add",
		cost: (cost: number, max: number | undefined) => `costs ${cost}${max === undefined ? "" : `, at most ${max}`}`,
		budget: "Budget",
		spent: (cost: number, budget: number) =>
			cost > budget ? `${cost} of ${budget}: ${cost - budget} over` : `${cost} of ${budget} spent`,
		given: "given",
		givenAdjustable: "given, adjustable",
		aboutGiven: "This node is given. It costs nothing and never fails, and you cannot remove it.",
		aboutFixed: "The task fixes these settings.",
		changeAll: (count: number) => `Change ${count === 2 ? "both" : `all ${count}`} nodes of this kind`,
		closeSettings: "Close the settings",
		cannotStart: (missing: string) => `This machine cannot start without ${missing}.`,
		unlinked: (node: string, others: string) => `${node} is not connected yet. You may link it to ${others}.`,
		needsPart: (key: string, part: string) => `This choice of “${key}” needs the part “${part}”.`,
		ready: "Click or drag a part to add it. Select a node to change its settings.",
		correctFirst: "First correct the problem that is shown below the plan.",
		tooLong: (charsMax: number) => `This text is not saved. A design has at most ${pluralise(charsMax, "character")}.`,

		versions: "Versions",
		startAgain: "Start again",
		aboutVersions: "Only your latest designs are kept, and the last one that passed.",
		results: { passed: "Passed", failed: "Failed", unknown: "No result" },

		play: "Play freely",
		test: "Test my design",
		back: "Back to my design",
		untested: "“Test my design” tries each fault in every possible place, then at random times, and reports here.",
		progress: (done: number, total: number) => `${done} of ${pluralise(total, "run")} done`,
		paused: "Paused at the first failure. The report counts the whole run.",
		outdated: "You have changed the design since this test. Test it again.",
	},
} as const;
