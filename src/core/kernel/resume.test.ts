/** Tests a node that crashes while handling the messages queued during a pause. */
import { expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { registryOf, service, tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import { InlineExecutor } from "../inline-executor.ts";
import { Kernel } from "../kernel.ts";

const sender = service("sender", ["word", "sender.next"], (ctx) => ({
	boot(): void {
		let counter = 0;
		ctx.every(1_000, "sender.next", () => ctx.send("b", "word", ++counter));
	},
}));
/** Throws on the tenth message. */
const listener = service("listener", ["word"], () => ({
	on: {
		word: ({ body }: { readonly body: unknown }) => {
			if (body === 10) throw new Error("too much");
		},
	},
}));

test("a crash during resume drops the remaining queued messages, and time never goes back", () => {
	const registry = registryOf(sender, listener);
	const story = [
		[5_500, "pause b"],
		[20_500, "resume b"],
	] as const;
	const plan = tinyPlan(
		{
			nodes: { a: { services: ["sender"] }, b: { services: ["listener"] } },
			physics: { floorUs: 50 },
			story,
			untilUs: 22_000,
		},
		registry,
	);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const events = new EventList(plan);
	kernel.log.observe(events);
	let horizonUs = 0;
	while (kernel.advance({ untilUs: plan.untilUs, windowsMax: 1 }) !== "until") {
		expect(kernel.nowUs).toBeGreaterThanOrEqual(horizonUs);
		horizonUs = kernel.nowUs;
	}
	const sentCount = events.of("messageSent", "a").filter(({ atUs }) => atUs < 20_450).length;
	expect(events.of("messageDelivered", "b")).toHaveLength(9);
	expect(events.of("nodeCrashed").map(({ atUs }) => atUs)).toEqual([20_500]);
	expect(
		events.of("messageDropped").filter(({ atUs, fields }) => atUs === 20_500 && fields.reason === "nodeDown"),
	).toHaveLength(sentCount - 9);
});
