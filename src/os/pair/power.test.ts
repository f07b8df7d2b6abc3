import { expect, test } from "vitest";
import { labPlan, runPlan } from "../../../test/support/runs/lab-run.ts";
import { describeRecord } from "../../core/checks/evidence-text.ts";
import type { EventObserver } from "../../core/log-sink.ts";
import { kindId } from "../../shared/events/event-record.ts";

test("a power cut is described as one, and is no program error", () => {
	const plan = labPlan("split-brain", { parameters: { guard: "stonith", tokens: "ignored" } });
	const crashes: string[] = [];
	const observer: EventObserver = {
		kindIds: new Set([kindId("nodeCrashed")]),
		onEvent: (words, start) => void crashes.push(describeRecord(words, start, plan)),
	};
	expect(runPlan(plan, 1, { observers: [observer] }).failures).toEqual([]);
	expect(crashes).toEqual(["server-1 was switched off: power cut by board-1"]);
});
