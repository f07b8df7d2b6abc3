/** Free play of the labs with a crowd or a quorum store: work keeps coming, and the buttons and experiments work. */

import { expect, test } from "vitest";
import { dependencyChanged } from "../../../src/os/common/fact-names.ts";
import type { LabOverrides } from "../../../src/shared/lab/compile.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { labPlan, runPlan, variantsOf } from "../../support/runs/lab-run.ts";

const second = 1_000_000;

function play(lab: string, untilUs: number, overrides: LabOverrides = {}) {
	const plan = labPlan(lab, { freePlay: true, untilUs, ...overrides });
	const list = new EventList(plan);
	const { failures } = runPlan(plan, 1, { observers: [list] });
	const spans = (name: string, status: string, fromUs = 0) =>
		list
			.of("spanFinished")
			.filter(({ atUs, fields }) => fields.name === name && fields.status === status && atUs >= fromUs);
	return { list, failures, spans, answers: list.of("answered").map(({ body }) => body) };
}

test.each(["front-door", "fifty-servers", "leaderless"])("every variant of %s compiles for free play", (lab) => {
	for (const { id } of variantsOf(lab)) expect(labPlan(lab, { freePlay: true, variant: id }).story).toEqual([]);
});

test("visitors return after the last one, and none notices a crash", () => {
	const story = ["2s crash web-3", "5s restart web-3"];
	const { list, failures, spans } = play("front-door", 12 * second, { parameters: { visitors: "4" }, story });
	const visitors = list.of("messageSent", "crowd").map(({ body }) => (body as { visitor: number }).visitor);
	expect(visitors.slice(0, 6)).toEqual([1, 2, 3, 4, 1, 2]);
	expect(spans("visit", "ok", 10 * second).length).toBeGreaterThan(10);
	expect(failures).toEqual([]);
});

test.each([
	["front-door", 70],
	["fifty-servers", 200],
])("the rush of %s fills the balancer's queue, and every visitor is served", (lab, count) => {
	const [action] = labPlan(lab, { freePlay: true }).freePlay?.actions ?? [];
	const calm = play(lab, 6 * second);
	const rushed = play(lab, 6 * second, { story: [`3s ask crowd "${action?.request}"`] });
	expect(rushed.list.of("messageSent", "crowd").length - calm.list.of("messageSent", "crowd").length).toBe(count);
	expect(rushed.spans("balancer.wait", "ok", 3 * second).length).toBeGreaterThan(20);
	expect([calm.failures, rushed.failures]).toEqual([[], []]);
});

test("the web shop's buttons fail no check, and its poison message ends as a dead letter", () => {
	const { nodes, freePlay } = labPlan("web-shop", { freePlay: true });
	const story = freePlay?.actions.map(
		({ nodes: [node = -1], request }, index) => `${2 + index * 3}s ask ${nodes[node]?.name} "${request}"`,
	);
	const { list, failures, answers } = play("web-shop", 35 * second, { story });
	expect([answers.length, failures]).toEqual([3, []]);
	expect(list.facts("queue.changed").at(-1)?.body).toMatchObject({ dead: 1 });
});

test("without reviews, both breakers of the web shop open, and no visit fails", () => {
	const { list, failures } = play("web-shop", 18 * second, { story: ["12s crash reviews"] });
	const opened = list.facts(dependencyChanged).filter(({ body }) => body.breaker === "open");
	expect(new Set(opened.map(({ node, body }) => `${node} ${body.key}`))).toEqual(
		new Set(["shop-1 reviews", "shop-2 reviews"]),
	);
	expect(failures).toEqual([]);
});

test.each(["rush 0", "rush 1.5", "rush many", "rush 10001", "rush 1 2"])("%s is refused", (request) => {
	const { answers } = play("front-door", second, { story: [`100ms ask crowd "${request}"`] });
	expect(answers).toEqual(["rush takes a number of visitors from 1 to 10000"]);
});

test("endless shoppers keep their carts small, and a replaced item counts as neither missed nor lost", () => {
	const overrides = { parameters: { think: "50ms" }, invariants: ["quorum.nothingLost"] };
	const { list, failures, spans } = play("leaderless", 60 * second, overrides);
	const facts = (name: string) => list.of("factStated").filter(({ fields }) => fields.name === name);
	const sizes = facts("quorum.saw").map(({ body }) => (body as { items: string[] }).items.length);
	expect(spans("quorum-client.add", "ok", 35 * second).length).toBeGreaterThan(50);
	// Three items of each of two shoppers, and a few more while there are concurrent versions.
	expect(Math.max(...sizes)).toBeLessThanOrEqual(9);
	expect(facts("quorum.dropped")).toEqual([]);
	expect(failures).toEqual([]);
});

test("endless shoppers still notice writes that a later time overwrote", () => {
	const { failures } = play("leaderless", 60 * second, { variant: "last-writer-wins" });
	expect(failures).toContain("reads-see-writes");
});

test("an item can be added with one replica down, not with two, and again after a restart", () => {
	const story = [
		"1s crash store-2",
		'2s ask ann "add milk"',
		"4s crash store-4",
		'5s ask ann "add tea"',
		"8s restart store-2",
		'9s ask bob "add jam"',
		'12s ask ann "look"',
	];
	expect(play("leaderless", 15 * second, { story }).answers).toEqual([
		"added milk to cart-1",
		"too few replicas answered; tea may not have been added",
		"added jam to cart-1",
		expect.stringMatching(/^cart-1 has .*jam, milk$/),
	]);
});
