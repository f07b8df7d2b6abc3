/** Tests the cancellation of calls through `NodeContext`. */
import { describe, expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { registryOf, service, tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import { InlineExecutor } from "../inline-executor.ts";
import { Kernel } from "../kernel.ts";
import type { Message, NodeContext, Service } from "../node-api.ts";

const replyDelayUs = 2_000;

/** Runs the service on `a`, with a `b` that replies after a delay, and returns the log lines of `a`. */
function runAndGetLog(start: (ctx: NodeContext) => Service): readonly unknown[] {
	const names = ["p.beat", "p.ask"];
	const responder = (ctx: NodeContext): Service => ({
		on: { "p.ask": (message: Message) => void ctx.after(replyDelayUs, "p.beat", () => ctx.reply(message, "yes")) },
	});
	const registry = registryOf(service("p", names, start), service("q", names, responder));
	const plan = tinyPlan({ nodes: { a: { services: ["p"] }, b: { services: ["q"] } }, untilUs: 100_000 }, registry);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const events = new EventList(plan);
	kernel.log.observe(events);
	kernel.advance({ untilUs: plan.untilUs });
	expect(events.of("nodeCrashed", "a")).toEqual([]);
	return events.of("logLine", "a").map(({ body }) => body);
}

describe("cancelling a call", () => {
	test("resumes the task with `cancelled` after the handler returns, and the reply is ignored", () => {
		const lines = runAndGetLog((ctx) => ({
			*boot() {
				const call = ctx.call("b", "p.ask", null, { timeoutUs: 50_000 });
				ctx.after(1_000, "p.beat", () => {
					call.cancel();
					ctx.log("handler ends");
				});
				ctx.log(JSON.stringify(yield* call));
			},
		}));
		expect(lines).toEqual(["handler ends", '{"ok":false,"error":"cancelled"}']);
	});

	test("cancels its timeout and is idempotent", () => {
		const lines = runAndGetLog((ctx) => ({
			*boot() {
				const call = ctx.call("b", "p.ask", null, { timeoutUs: 1_500 });
				ctx.after(1_000, "p.beat", () => {
					call.cancel();
					call.cancel();
				});
				ctx.log(JSON.stringify(yield* call));
				yield* ctx.sleep(5_000, "p.beat");
				ctx.log("still alone");
			},
		}));
		expect(lines).toEqual(['{"ok":false,"error":"cancelled"}', "still alone"]);
	});

	test("has no effect after the reply", () => {
		const lines = runAndGetLog((ctx) => ({
			*boot() {
				const call = ctx.call("b", "p.ask", null, { timeoutUs: 50_000 });
				yield* ctx.sleep(40_000, "p.beat");
				call.cancel();
				ctx.log(JSON.stringify(yield* call));
			},
		}));
		expect(lines).toEqual(['{"ok":true,"from":"b","body":"yes"}']);
	});

	test("has no effect if the request was too large", () => {
		const lines = runAndGetLog((ctx) => ({
			*boot() {
				const call = ctx.call("b", "p.ask", new Uint8Array(2_000_000), { timeoutUs: 50_000 });
				call.cancel();
				ctx.log(JSON.stringify(yield* call));
			},
		}));
		expect(lines).toEqual(['{"ok":false,"error":"tooLarge"}']);
	});
});
