import { expect, test } from "vitest";
import { EventList } from "../../../../test/support/kernel/event-list.ts";
import { labPlan, runPlan } from "../../../../test/support/runs/lab-run.ts";

const clients = {
	crowd: { visitors: 60, ratePerSecond: 10, shape: "uniform", timeout: "1s", retries: 1 },
	shoppers: { shoppers: 4, things: 10, arrive: "1s", think: "400ms", timeout: "1s", tries: 2 },
	shell: { lines: ["cart add kite", "cart add lamp", "cart", "cart"] },
};

function runClient(service: keyof typeof clients, config: object, scenario: readonly string[] = []) {
	const server =
		service === "crowd" ? { service: "web-server" } : { service: "cart-server", config: { carts: "memory" } };
	const text = JSON.stringify({
		id: "doors",
		title: "Doors",
		shows: "Failover.",
		duration: "20s",
		nodes: [
			{ name: "user", role: "client", services: [{ service, config: { ...clients[service], ...config } }] },
			{ name: "door-{n}", count: 3, role: "balancer", services: [{ service: "balancer" }] },
			{ name: "web", role: "web", services: [server] },
		],
		links: [{ between: ["door-*", ["user", "web"]], latency: "1ms" }],
		scenario,
	});
	const plan = labPlan("doors", {}, text);
	const list = new EventList(plan);
	runPlan(plan, 1, { observers: [list] });
	const receivers = list.of("messageSent", "user").map(({ fields }) => fields.to);
	return {
		route: receivers.filter((name, index) => name !== receivers[index - 1]),
		errorCount: list.of("spanFinished", "user").filter(({ fields }) => fields.status !== "ok").length,
	};
}

test.each(["crowd", "shoppers", "shell"] as const)("%s survives its balancer only with several targets", (service) => {
	const crash = ["1500ms crash door-1"];
	expect(runClient(service, { target: "role:balancer" }, crash)).toEqual({
		route: ["door-1", "door-2"],
		errorCount: 0,
	});
	const single = runClient(service, { target: "door-1" }, crash);
	expect(single.route).toEqual(["door-1"]);
	expect(single.errorCount).toBeGreaterThan(0);
});

test("a list gives the order, and the first target follows the last", () => {
	const run = runClient("crowd", { target: ["door-3", "door-1"] }, ["1s crash door-3 for 1s", "4s crash door-1"]);
	expect(run).toEqual({ route: ["door-3", "door-1", "door-3"], errorCount: 0 });
});

test("without retries, only the visitors of one timeout get an error", () => {
	const run = runClient("crowd", { target: "door-*", retries: 0, timeout: "950ms" }, ["1050ms crash door-1"]);
	expect(run).toEqual({ route: ["door-1", "door-2"], errorCount: 10 });
});

test("clients leave a balancer that answers only with errors", () => {
	const run = runClient("shoppers", { target: "door-*", timeout: "5s" }, ["1s cut door-1 web"]);
	expect(run.errorCount).toBe(0);
	expect(run.route.at(-1)).toBe("door-2");
});

test.each([
	["role:balancers", "did you mean role:balancer"],
	[["door-1", "user"], 'no other node fits "user"'],
	[[], "got []"],
	["door", "must be the name of another node"],
])("the target %j is refused", (target, reason) => {
	expect(() => runClient("crowd", { target })).toThrow(reason);
	expect(() => runClient("shell", { target })).toThrow(reason);
});
