/** A built-in lab has the events that it had in the latest release. */
import { readFileSync } from "node:fs";
import { expect } from "vitest";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import type { LabOutcome } from "../../support/runs/lab-run.ts";

interface ReleasedLab {
	readonly fingerprint: string;
	/** Fingerprints by variant. */
	readonly variants: { readonly [variant: string]: string };
}

const released = JSON.parse(
	readFileSync(new URL("../../fixtures/releases/aac4432bb-labs.json", import.meta.url), "utf8"),
) as { readonly labs: { readonly [lab: string]: ReleasedLab } };

/** The labs whose events were changed on purpose since that release. */
const changedLabs: readonly string[] = [];

/** @param outcome of a run with seed 1 */
export function expectReleasedDigest(plan: Plan, variant: string | undefined, outcome: LabOutcome): void {
	const lab = released.labs[plan.labId];
	if (lab === undefined || changedLabs.includes(plan.labId)) return;
	const fingerprint = variant === undefined ? lab.fingerprint : lab.variants[variant];
	if (fingerprint !== undefined) expect(outcome.fingerprint, "the released digest").toBe(fingerprint);
}
