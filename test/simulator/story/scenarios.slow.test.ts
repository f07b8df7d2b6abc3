/** The stories of the failures in every lab's scenario and variants are true. */
import { describe, expect, test } from "vitest";
import { isDeep } from "../../support/depth.ts";
import { labIds } from "../../support/runs/lab-run.ts";
import { reportFalseStories, scenarioCases } from "./story-cases.ts";

const seed = 42;

/** Each run of these labs takes many seconds, so only the deep tier has their other variants. */
const sampleByLab: { readonly [lab: string]: readonly string[] } = {
	"fifty-servers": [],
	"front-door": ["no-health-checks", "no-retries", "no-admission", "no-slow-start"],
	"leader-election": ["no-sync", "no-pre-vote", "stale-reads"],
	"server-on-fire": ["dies-with-it", "two-writes"],
	"ten-thousand-drives": ["one-copy"],
	"three-copies": ["one-copy", "no-sync"],
};

describe.each(labIds.filter((lab) => isDeep || sampleByLab[lab]?.length !== 0))("%s", (lab) => {
	const cases = scenarioCases(lab, seed).filter(({ title }) => isDeep || (sampleByLab[lab]?.includes(title) ?? true));
	test.for(cases.map((one) => [one.title, one] as const))(
		"%s has true stories",
		{ timeout: 300_000 },
		([title, one]) => {
			const report = reportFalseStories(
				one,
				`npm run test:full -- --deep story/scenarios -t "^${lab} > ${title} "`,
			).join("\n");
			expect(report === "", report).toBe(true);
		},
	);
});
