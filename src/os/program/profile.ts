/** The words for `program`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { leaderReported } from "./fact-names.ts";

export const profiles = {
	program: {
		title: "Program",
		category: "internal",
		keywords: [],
		summary: "Runs a JavaScript, TypeScript, Python or WebAssembly program in a sandbox.",
		measures: {},
		violations: {
			"program.judge": "the lab's judge did not pass the run",
		},
		recipe: null,
		roleFacts: { victories: [leaderReported] },
		timers: [
			{ name: "program.timeout", label: "timeout" },
			{ name: "program.timer", label: "timer" },
		],
		view: null,
	},
} satisfies ServiceProfiles;
