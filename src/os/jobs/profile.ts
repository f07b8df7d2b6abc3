/** The words, measures and recipe of `jobs`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, type Recipe, singleNode } from "../../shared/service/recipe.ts";
import { raftServers } from "../store/profile.ts";

const recipe: Recipe = {
	members: [
		singleNode("laptop", "laptop", "shell", { lines: ["run primes 200000"] }),
		{ ...singleNode("runner", "worker", "jobs"), count: 2 },
		{ ...raftServers, isShared: true },
	],
	main: "runner",
	checks: [holds("steps-once", "jobs.effectsOnce")],
};

export const profiles = {
	jobs: {
		title: "Job worker",
		category: "computing",
		keywords: ["scheduler", "batch", "work queue", "MapReduce", "exactly once"],
		summary: "Runs jobs from a shared table and saves checkpoints. Takes over the jobs of crashed nodes.",
		measures: {},
		violations: {
			"jobs.effectsOnce": "a step of a job took effect twice or out of order",
			"jobs.rightAnswer": "a user got a wrong answer from a job",
		},
		recipe,
		traffic: { calls: [{ service: "store" }, { service: "files-blocks" }] },
		view: "jobs",
	},
} satisfies ServiceProfiles;
