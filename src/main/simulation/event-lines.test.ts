import { expect, test } from "vitest";
import { registryOf, service, tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel } from "../../core/kernel.ts";
import { EventLines } from "./event-lines.ts";

test.each([
	["whenever crashes >= 1 pause a", true],
	["when crashes >= 1 pause a", true],
	["every 1s 2 times pause a", true],
	["at 1s pause a", true],
	["pause a for 1s", false],
])("a command gets a line of its own only if no event shows it at once: %s", (line, hasLine) => {
	const registry = registryOf();
	const plan = tinyPlan({ nodes: { a: { services: [] } } }, registry);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const lines = new EventLines(plan, { index: 0, atUs: 0 });
	kernel.log.observe(lines);
	kernel.command(line, 1_000);
	kernel.advance({ untilUs: 2_000 });
	expect(lines.take().lines.some(({ text }) => text.startsWith("user: "))).toBe(hasLine);
});

test("only the answers to the user's own requests are marked", () => {
	const registry = registryOf(service("parrot", [], () => ({ ask: (line: string) => line })));
	const plan = tinyPlan({ nodes: { a: { services: ["parrot"] } }, story: [[500, 'ask a "planned"']] }, registry);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const freePlay = { experiment: "", speed: 1, pauseAfterUs: 1, scenarioUs: 1, actions: [] };
	const lines = new EventLines({ ...plan, freePlay }, { index: 0, atUs: 0 });
	kernel.log.observe(lines);
	kernel.command('ask a "typed"', 1_000);
	kernel.command('ask a "A whole sentence."', 1_500);
	kernel.advance({ untilUs: 2_000 });
	expect(lines.take().lines.filter(({ isAnswer }) => isAnswer)).toMatchObject([
		{ text: "a answered: typed.", ask: { node: 0, fromUs: 1_000 } },
		{ text: "A whole sentence.", ask: { node: 0, fromUs: 1_500 } },
	]);
});
