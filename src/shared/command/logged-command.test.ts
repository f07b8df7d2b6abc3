import { expect, test } from "vitest";
import { registryOf, tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import { parseLoggedCommand } from "./logged-command.ts";

const plan = tinyPlan({ nodes: { a: { services: [] } } }, registryOf());

test("a plain command of a wanted kind comes with its fields", () => {
	expect(parseLoggedCommand("delay a#3 1.5s", plan, ["drop", "delay"])).toEqual({
		kind: "delay",
		from: 0,
		sequence: 3,
		byUs: 1_500_000,
	});
});

test.each([
	["another kind with the same verb", "slow disk a 4x"],
	["a rule with a duration", "slow a 4x for 1s"],
	["a rule that acts later", "at 1s slow a 4x"],
	["a request that quotes a command", 'ask a "slow a 4x"'],
	["a damaged line", "slow gone 4x"],
])("%s is no plain command of the kind", (_what, line) => {
	expect(parseLoggedCommand(line, plan, ["slow"])).toBeNull();
});
