/** A built-in lab has the events that it had in the latest release, until a version says otherwise. */
import { readFileSync } from "node:fs";
import { expect } from "vitest";
import { kernelPart } from "../../../src/main/run/parts.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { type Versions, versions } from "../../support/runs/fixed-runs.ts";
import type { LabOutcome } from "../../support/runs/lab-run.ts";

interface ReleasedLab {
	readonly fingerprint: string;
	/** Fingerprints by variant. */
	readonly variants: { readonly [variant: string]: string };
}

const released = JSON.parse(
	readFileSync(new URL("../../fixtures/releases/aac4432bb-labs.json", import.meta.url), "utf8"),
) as { readonly versions: Versions; readonly labs: { readonly [lab: string]: ReleasedLab } };

/** @param outcome of a run with seed 1 */
export function expectReleasedDigest(plan: Plan, variant: string | undefined, outcome: LabOutcome): void {
	const lab = released.labs[plan.labId];
	if (lab === undefined) return;
	const parts = [kernelPart, ...plan.nodes.flatMap(({ services }) => services.map(({ service }) => service))];
	if (parts.some((part) => versions[part] !== released.versions[part])) return;
	const fingerprint = variant === undefined ? lab.fingerprint : lab.variants[variant];
	if (fingerprint !== undefined) expect(outcome.fingerprint, "the released digest").toBe(fingerprint);
}
