import { describe, expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { accountOf } from "../../../test/support/runs/account.ts";
import { labPlan, runPlan } from "../../../test/support/runs/lab-run.ts";
import { compileLab } from "../../shared/lab/compile.ts";
import { registry } from "../registry.ts";

interface Tiers {
	readonly scenario?: readonly string[];
	readonly client?: object;
	readonly front?: object;
	readonly zones?: object;
	readonly server?: object;
}

const crowd = (config: object = {}): object => ({
	service: "crowd",
	config: { target: "front", ratePerSecond: 50, visitors: 300, start: "0s", ...config },
});

function tiersLab({
	scenario = [],
	client = crowd(),
	front,
	zones,
	server = { service: "web-server" },
}: Tiers): string {
	const balancer = (name: string, config: object): object => ({ name, services: [{ service: "balancer", config }] });
	return JSON.stringify({
		id: "tiers",
		title: "Tiers",
		shows: "Tiers.",
		duration: "10s",
		nodes: [
			{ name: "crowd", role: "client", services: [client] },
			balancer("front", { servers: "zone-*", ...front }),
			balancer("zone-a", { servers: "a-*", ...zones }),
			balancer("zone-b", { servers: "b-*", ...zones }),
			{ name: "a-{n}", count: 2, cores: 2, services: [server] },
			{ name: "b-{n}", count: 2, cores: 2, services: [server] },
		],
		links: [
			{ between: ["front", ["crowd", "zone-*"]], latency: "1ms" },
			{ between: ["zone-a", "a-*"], latency: "1ms" },
			{ between: ["zone-b", "b-*"], latency: "1ms" },
		],
		scenario,
	});
}

function runTiers(tiers: Tiers) {
	const plan = labPlan("tiers", {}, tiersLab(tiers));
	const list = new EventList(plan);
	runPlan(plan, 1, { observers: [list] });
	const visits = list.of("spanFinished", "crowd").filter(({ fields }) => fields.name === "visit");
	return {
		plan,
		list,
		served: visits.filter(({ fields }) => fields.status === "ok").length,
		longestUs: Math.max(...visits.map(({ atUs, fields }) => atUs - Number(fields.startedUs))),
		log: list.of("logLine", "front").map(({ body }) => String(body)),
		requests: (from: string, to: string) =>
			list.of("messageSent", from).filter(({ fields }) => fields.name === "http.request" && fields.to === to),
	};
}

test("two tiers serve every visitor from the start, and share the work evenly", () => {
	const run = runTiers({});
	expect(run.served).toBe(300);
	expect(run.longestUs).toBeLessThan(100_000);
	for (const [zone, server] of [
		["zone-a", "a-1"],
		["zone-a", "a-2"],
		["zone-b", "b-1"],
		["zone-b", "b-2"],
	] as const)
		expect(Math.abs(run.requests(zone, server).length - 75)).toBeLessThanOrEqual(2);
});

test("the upper tier uses the cores of all servers below it", () => {
	// 8 cores at 80% answer about 1,500 requests of 4 ms in a second; one core for each zone would answer 400.
	expect(runTiers({ client: crowd({ ratePerSecond: 1_000, visitors: 2_000 }) }).served).toBe(2_000);
});

describe.each([
	["all servers of a zone crash", "2s crash a-* for 3s", {}],
	["they crash while their balancer panics", "2s crash a-* for 3s", { panicThreshold: 0.5 }],
	["the balancer of a zone crashes", "2s crash zone-a for 3s", {}],
])("when %s", (_, fault, zones) => {
	test("no visit fails, and the zone is taken out and comes back", () => {
		const run = runTiers({ scenario: [fault], zones, client: crowd({ visitors: 400 }) });
		expect(run.served).toBe(400);
		expect(run.log.slice(2)).toEqual([
			"zone-a is down: 3 health checks in a row failed",
			"zone-a is up again; slow start over 5s",
		]);
		expect(accountOf(run.plan).join("\n")).toMatch(/front stopped using zone-a/i);
	});
});

test("one crashed server does not take its zone out", () => {
	const run = runTiers({ scenario: ["2s crash a-1"] });
	expect([run.served, run.log.length]).toEqual([300, 2]);
});

test("a timeout in the lower tier is retried in the other zone, unless the request may have had an effect", () => {
	const tiers = { scenario: ["2s crash a-*"], zones: { retries: 0, tryTimeout: "100ms" } };
	expect(runTiers(tiers).served).toBe(300);
	const posts = runTiers({ ...tiers, client: crowd({ idempotentRatio: 0 }) });
	const lost = ["a-1", "a-2"]
		.flatMap((server) => posts.requests("zone-a", server))
		.filter(({ atUs }) => atUs > 2_000_000);
	expect(lost.length).toBeGreaterThan(10);
	expect(Math.abs(300 - posts.served - lost.length)).toBeLessThanOrEqual(1);
});

test("a zone whose servers all drain is drained", () => {
	const run = runTiers({
		scenario: ['2s ask a-1 "drain"', '2s ask a-2 "drain"'],
		client: crowd({ idempotentRatio: 0 }),
	});
	expect(run.served).toBe(300);
	expect(run.log).toContain("zone-a is drained");
});

test("with cookies in both tiers, a shopper stays with one server", () => {
	const movedShoppers = (sticky: string): number => {
		const { list } = runTiers({
			client: { service: "shoppers", config: { target: "front" } },
			server: { service: "cart-server", config: { carts: "memory" } },
			front: { sticky: "cookie" },
			zones: { sticky },
		});
		const requests = ["zone-a", "zone-b"]
			.flatMap((zone) => list.of("messageSent", zone))
			.filter(({ fields }) => fields.name === "http.request" && fields.to !== "front");
		expect(requests.length).toBeGreaterThan(50);
		const byVisitor = Map.groupBy(requests, ({ body }) => (body as { visitor: number }).visitor);
		return [...byVisitor.values()].filter((own) => new Set(own.map(({ fields }) => fields.to)).size > 1).length;
	};
	expect(movedShoppers("cookie")).toBe(0);
	expect(movedShoppers("off")).toBeGreaterThan(0);
});

test("a cycle of balancers is warned about", () => {
	const input = {
		text: tiersLab({ zones: { servers: "front" } }),
		fileName: "lab.yaml",
		services: [...registry.values()],
	};
	expect(compileLab(input).locatedWarnings).toMatchObject([
		{ cause: { code: "balancer-cycle" }, message: expect.stringContaining("front -> zone-a -> front") },
	]);
});

test("a visitor whose node also runs a balancer is no upper tier, and waits for a server", () => {
	const countWaits = (services: readonly object[]): number => {
		const lab = JSON.parse(tiersLab({ scenario: ["1s crash a-*"] }));
		lab.nodes[0].services = [crowd({ target: "zone-a" }), ...services];
		lab.links.push({ between: ["crowd", ["zone-a", "b-*"]], latency: "1ms" });
		const plan = labPlan("tiers", {}, JSON.stringify(lab));
		const list = new EventList(plan);
		runPlan(plan, 1, { observers: [list] });
		const waits = list.of("spanStarted", "zone-a").filter(({ atUs }) => atUs > 5_000_000);
		return waits.length;
	};
	expect(countWaits([{ service: "balancer", config: { servers: "b-*" } }])).toBeGreaterThan(0);
});
