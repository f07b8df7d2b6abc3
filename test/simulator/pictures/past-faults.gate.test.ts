/** What the summary says about the faults of a run once all are repaired. */
import { expect, test, vi } from "vitest";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { registry } from "../../../src/os/registry.ts";
import { describePastFaults } from "../../../src/renderer/features/run/status/fault-rows.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";

// The registry of captions also loads the views.
vi.mock("uplot", () => ({ default: {} }));
vi.hoisted(() => vi.stubGlobal("matchMedia", () => new EventTarget()));

test("the summary tells all faults so far, or names none", () => {
	const story = [1, 2, 3, 4].map((number) => ({
		atUs: number * usPerSecond,
		line: `crash server-${number} for 500ms`,
	}));
	const plan = { ...labPlan("leader-election"), story };
	const account = new RunAccount(plan, registry);
	const atUs = 5 * usPerSecond;
	runPlan(plan, 1, { untilUs: atUs, observers: [account] });
	const { faults } = account.healthAt({ atUs, reachedUs: atUs });
	expect([0.9, 1.9, 3.9, 4.9].map((seconds) => describePastFaults(faults, seconds * usPerSecond))).toEqual([
		null,
		"At 1.0 s, server-1 crashed. No fault is active now.",
		"Between 1.0 s and 3.0 s, server-1 crashed, server-2 crashed and server-3 crashed. No fault is active now.",
		"Between 1.0 s and 4.0 s, there were several faults. No fault is active now.",
	]);
});
