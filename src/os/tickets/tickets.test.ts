import { expect, test } from "vitest";
import { emptyCluster } from "../../../test/support/kernel/empty-cluster.ts";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel } from "../../core/kernel.ts";
import { registry } from "../registry.ts";
import { ticketReceived } from "./fact-names.ts";
import { ticketInvariants } from "./invariants.ts";

/** The tickets that clients receive in one second, in this order. */
function ticketsOf(storage: "disk" | "memory", story: readonly (readonly [number, string])[] = []): readonly string[] {
	const client = {
		services: [{ service: "ticket-client", config: { server: "server", period: "100ms", timeout: "50ms" } }],
	};
	const server = { services: [{ service: "ticket-server", config: { storage } }] };
	const plan = tinyPlan({ nodes: { a: client, b: client, server }, story }, registry);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const events = new EventList(plan);
	kernel.log.observe(events);
	kernel.advance({ untilUs: plan.untilUs });
	return events
		.of("factStated")
		.filter(({ fields }) => fields.name === ticketReceived)
		.map(({ body }) => (body as { readonly ticket: string }).ticket);
}

const crash = [
	[350_000, "crash server"],
	[450_000, "restart server"],
] as const;

test("clients receive numbered tickets", () => {
	expect(ticketsOf("disk").slice(0, 4)).toEqual(["1-1", "1-2", "1-3", "1-4"]);
});

test("after a crash the server goes on with the next number", () => {
	const tickets = ticketsOf("disk", crash);
	expect(tickets.length).toBeGreaterThan(10);
	expect(new Set(tickets).size).toBe(tickets.length);
	expect(tickets.at(-1)).toMatch(/^1-/);
});

test("a count in memory is lost in a crash", () => {
	expect(ticketsOf("memory", crash).filter((ticket) => ticket === "1-1")).toHaveLength(2);
});

test("tickets of a wiped disk begin with another number", () => {
	const tickets = ticketsOf("disk", [crash[0], [400_000, "wipe server"], crash[1]]);
	expect(new Set(tickets).size).toBe(tickets.length);
	expect(tickets.at(-1)).toMatch(/^2-/);
});

test("the invariant finds a ticket that was given twice", () => {
	const unique = ticketInvariants[0]?.start(emptyCluster);
	const received = (node: string, ticket: string) =>
		unique?.onFact({ node, name: ticketReceived, value: { key: "1", ticket }, atUs: 0 });
	expect(received("a", "1-1")).toBeNull();
	expect(received("b", "1-2")).toBeNull();
	expect(received("b", "1-1")).toBe("a and b both received ticket 1-1");
	expect(received("b", "1-1")).toBe("b received ticket 1-1 twice");
});
