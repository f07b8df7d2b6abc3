import { expect, test } from "vitest";
import { labPlan } from "../../../../test/support/runs/lab-run.ts";
import type { Flow } from "../../../shared/events/traffic.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import { hasTrafficEnded, noVisitors } from "./visitors.ts";

const plan = labPlan("front-door");
const [crowd = -1] = nodesWith(plan, "crowd");
const sending = (count: number): readonly Flow[] => [
	{ from: crowd, to: crowd + 1, count, servedCount: 0, failedCount: 0, isFailing: false },
];
const earlier = { ...noVisitors, answeredTotal: 5, errorsTotal: 1 };

test("the traffic has ended once no visitor has come or left for a second", () => {
	expect(hasTrafficEnded(plan, earlier, sending(0))).toBe(true);
	expect(hasTrafficEnded(plan, { ...earlier, errors: 1 }, sending(0))).toBe(false);
	expect(hasTrafficEnded(plan, noVisitors, [])).toBe(false);
});

test("the traffic has not ended while a stalled site still gets requests", () => {
	expect(hasTrafficEnded(plan, earlier, sending(20))).toBe(false);
});
