/** The part of matrix.slow.test.ts that every change must pass: each kind of fault once in every lab. */

import { expect, test } from "vitest";
import { labIds } from "../../support/runs/lab-run.ts";
import { reportAccountsAndStories } from "../story/story-cases.ts";
import { casesOf } from "./matrix-cases.ts";

test.each(labIds)("%s has a true account and true stories under each kind of fault", (lab) => {
	const report = reportAccountsAndStories(casesOf(lab, "sample"), `npm test -- health/sample -t "^${lab} "`);
	expect(report === "", report).toBe(true);
});
