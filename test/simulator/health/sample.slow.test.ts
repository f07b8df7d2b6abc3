/** The part of matrix.slow.test.ts that every change must pass: each kind of fault once in every lab. */

import { expect, test } from "vitest";
import { labIds } from "../../support/lab-run.ts";
import { reportDisagreements } from "./check-lab.ts";
import { casesOf } from "./matrix-cases.ts";

test.each(labIds)("%s has a true account under each kind of fault", (lab) => {
	const report = reportDisagreements(casesOf(lab, "sample"));
	expect(report === "", report).toBe(true);
});
