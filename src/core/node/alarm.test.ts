/** Tests alarms, timers and facts through `NodeContext`. */
import { describe, expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { registryOf, service, tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import { InlineExecutor } from "../inline-executor.ts";
import { Kernel } from "../kernel.ts";
import type { Message, NodeContext, Service } from "../node-api.ts";

function run(
	start: (ctx: NodeContext) => Service,
	startPeer: (ctx: NodeContext) => Service = () => ({}),
	story: readonly (readonly [number, string])[] = [],
) {
	const names = ["p.alarm", "p.beat", "p.ask", "p.tell", "p.fact", "p.work"];
	const registry = registryOf(service("p", names, start), service("q", names, startPeer));
	const plan = tinyPlan(
		{ nodes: { a: { services: ["p"] }, b: { services: ["q"] } }, untilUs: 100_000, story },
		registry,
	);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const events = new EventList(plan);
	kernel.log.observe(events);
	kernel.advance({ untilUs: plan.untilUs });
	return events;
}

describe("an alarm", () => {
	test("fires once, at the last deadline set", () => {
		const events = run((ctx) => ({
			boot() {
				const alarm = ctx.alarm("p.alarm", () => ctx.log(`off, set: ${alarm.isSet}`));
				alarm.set(5_000);
				alarm.set(9_000);
				ctx.after(3_000, "p.beat", () => alarm.set(20_000));
			},
		}));
		expect(events.of("logLine", "a").map(({ atUs, body }) => [atUs, body])).toEqual([[23_000, "off, set: false"]]);
	});

	test("does not fire after stop, and can be set again from its own action", () => {
		let fireCount = 0;
		const events = run((ctx) => ({
			boot() {
				const alarm = ctx.alarm("p.alarm", () => {
					if (++fireCount < 3) alarm.set(1_000);
				});
				alarm.set(5_000);
				alarm.stop();
				ctx.after(10_000, "p.beat", () => alarm.set(1_000));
			},
		}));
		expect(
			events.of("timerFired", "a").flatMap(({ atUs, fields }) => (fields.name === "p.alarm" ? [atUs] : [])),
		).toEqual([11_000, 12_000, 13_000]);
	});

	test("that falls due during a pause fires on resume", () => {
		const events = run(
			(ctx) => ({
				boot() {
					const alarm = ctx.alarm("p.alarm", () => ctx.log("off"));
					alarm.set(10_000);
				},
			}),
			undefined,
			[
				[5_000, "pause a"],
				[50_000, "resume a"],
			],
		);
		expect(events.of("logLine", "a").map(({ atUs }) => atUs)).toEqual([50_000]);
	});
});

test("`after` inherits the current trace, but alarms and `every` do not", () => {
	const events = run(
		(ctx) => ({
			boot() {
				const span = ctx.startSpan("p.work");
				ctx.send("b", "p.ask", null);
				span.finish("ok");
			},
		}),
		(ctx) => ({
			on: {
				"p.ask"(_message: Message) {
					ctx.after(1_000, "p.beat", () => ctx.send("a", "p.tell", "after"));
					const alarm = ctx.alarm("p.alarm", () => ctx.send("a", "p.tell", "alarm"));
					alarm.set(2_000);
					const repeatingTimer = ctx.every(3_000, "p.beat", () => {
						ctx.send("a", "p.tell", "every");
						repeatingTimer.cancel();
					});
					ctx.send("a", "p.tell", "at once");
				},
			},
		}),
	);
	const sent = events.of("messageSent", "b").map(({ body, fields }) => [body, fields.traceNode]);
	expect(sent).toEqual([
		["at once", "a"],
		["after", "a"],
		["alarm", ""],
		["every", ""],
	]);
});

test("a fact is logged with its name and value, and `nodes` includes the node itself", () => {
	const events = run((ctx) => ({
		boot: () => ctx.fact("p.fact", { nodes: ctx.nodes.map(({ name }) => name), self: ctx.self.name }),
	}));
	expect(events.of("factStated").map(({ node, fields, body }) => [node, fields.name, body])).toEqual([
		["a", "p.fact", { nodes: ["a", "b"], self: "a" }],
	]);
});
