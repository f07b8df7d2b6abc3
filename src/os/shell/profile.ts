/** The words, measures and recipe of `shell`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { noErrors, type Recipe, singleNode } from "../../shared/service/recipe.ts";
import { raftServers } from "../store/profile.ts";
import { withUnix } from "./fact-names.ts";

const recipe: Recipe = {
	members: [
		singleNode("laptop", "laptop", "shell", { lines: ["save notes.txt 1KB", "open notes.txt"] }),
		{ ...raftServers, isShared: true },
	],
	main: "laptop",
	checks: [noErrors("notes-open", "shell.open")],
};

export const profiles = {
	shell: {
		title: "Shell",
		category: "computing",
		workloadSettings: "all",
		keywords: ["terminal", "transparency", "single system image"],
		summary: "A command line for users on a laptop. They need to know no other node.",
		measures: {
			spans: [
				{
					name: "shell.run",
					one: "run command",
					many: "run commands",
					canFail: true,
					isRequest: false,
					unless: withUnix,
				},
				{
					name: "shell.open",
					one: "open command",
					many: "open commands",
					canFail: true,
					isRequest: false,
					unless: withUnix,
				},
				{
					name: "shell.save",
					one: "save command",
					many: "save commands",
					canFail: true,
					isRequest: false,
					unless: withUnix,
				},
				{
					name: "shell.command",
					one: "Unix command",
					many: "Unix commands",
					canFail: true,
					isRequest: false,
					onlyWith: withUnix,
				},
			],
		},
		violations: { "shell.oneComputer": "the user got a wrong answer" },
		recipe,
		traffic: {
			calls: [
				{ service: "store" },
				{ service: "files-blocks" },
				{ service: "jobs" },
				{ setting: "target" },
				{ service: "balancer", unlessGiven: "target" },
			],
		},
		view: "shell",
	},
} satisfies ServiceProfiles;
