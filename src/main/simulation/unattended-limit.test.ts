import { expect, test } from "vitest";
import { driverPlan, driverTask } from "../../../test/support/kernel/driver-harness.ts";
import { endlessUs, freePlayLimits } from "../../shared/plan/free-play.ts";
import { UnattendedLimit } from "./unattended-limit.ts";

test("a busy run reaches the limit on events before the time that the user has asked for", () => {
	const freePlay = { experiment: "", speed: 1, pauseAfterUs: 1_000_000, scenarioUs: 2_000_000, actions: [] };
	const kernel = { nowUs: 0, log: { eventCount: 500 } };
	const limit = new UnattendedLimit({ ...driverTask, plan: { ...driverPlan, freePlay }, untilUs: endlessUs }, kernel);
	limit.reset(3_600_000_000);
	kernel.log.eventCount += freePlayLimits.unattendedEvents - 1;
	expect(limit.isReached).toBe(false);
	kernel.log.eventCount++;
	expect(limit.isReached).toBe(true);
	limit.reset();
	expect(limit.isReached).toBe(false);
});
