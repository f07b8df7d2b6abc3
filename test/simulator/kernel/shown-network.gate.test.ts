/** Compares the links, routes and messages that the views derive from the log with what the kernel does. */
import { describe, expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { listLiveFlights } from "../../../src/main/lab-service/runs/live-flights.ts";
import { StateIndex } from "../../../src/main/log-queries/state-index.ts";
import { EventLines } from "../../../src/main/simulation/event-lines.ts";
import { LiveState } from "../../../src/main/simulation/live-state.ts";
import { registry as services } from "../../../src/os/registry.ts";
import {
	countInTransit,
	countLost,
	linkDirections,
	type ProjectionSnapshot,
} from "../../../src/shared/events/snapshot.ts";
import type { LinkModel, Plan } from "../../../src/shared/plan/plan.ts";
import { FlightTracker } from "../../../src/shared/projection/flight-tracker.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { physics } from "../../support/kernel/plans.ts";
import { registryOf, service, tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { MemoryLog } from "../../support/runs/memory-log.ts";

const nodeNames = ["a", "b", "c", "d"];
const vertexNames = [...nodeNames, "east", "west", "north"];
const faultUs = 40_000;

const registry = registryOf(
	service("chatter", ["say", "tick"], (ctx) => ({
		boot: () =>
			void ctx.every(5_000, "tick", () => {
				for (const name of nodeNames) if (name !== ctx.self.name) ctx.send(name, "say", null);
			}),
		on: { say: () => {} },
	})),
);

/** Nodes a and b have a direct link and share the switch east; c and d are at west; north is a slow way between. */
function buildPlan(lines: readonly string[], overrides: Partial<LinkModel> = {}): Plan {
	const links = ["a b", "a east", "b east", "c west", "d west", "east west", "east north", "north west"].map((name) => {
		const [a = -1, b = -1] = name.split(" ").map((end) => vertexNames.indexOf(end));
		const model = { ...physics, floorUs: 3_000, ...overrides };
		return { name, a, b, forward: model, backward: model };
	});
	const nodes = Object.fromEntries(nodeNames.map((name) => [name, { services: ["chatter"], bootDelayUs: 1_000 }]));
	const switches = vertexNames.slice(nodeNames.length).map((name) => ({ name, region: -1 }));
	const story = lines.map((line) => [faultUs, line] as const);
	return { ...tinyPlan({ nodes, story }, registry), switches, links };
}

function start(plan: Plan) {
	const kernel = new Kernel({ plan, seed: 3, executor: new InlineExecutor(registry) });
	const projection = new Projection(plan);
	const tracker = new FlightTracker(plan);
	const lines = new EventLines(plan, { index: 0, atUs: 0 });
	kernel.log.observe(lines);
	kernel.log.observe({
		onEvent(words, start) {
			projection.apply(words, start);
			tracker.apply({ words, start }, projection.network);
		},
	});
	const viewAt = (untilUs: number): ProjectionSnapshot => {
		kernel.advance({ untilUs });
		return projection.snapshot();
	};
	return { kernel, tracker, lines, viewAt };
}

/** The directions on which the kernel moves a message at some time of a few rounds. */
function listCrossedDirections(plan: Plan): {
	readonly crossed: ReadonlySet<string>;
	readonly view: ProjectionSnapshot;
} {
	const { kernel, viewAt } = start(plan);
	const crossed = new Set<string>();
	let view = viewAt(faultUs + 20_000);
	for (let atUs = faultUs + 21_000; atUs < faultUs + 32_000; atUs += 1_000) {
		view = viewAt(atUs);
		for (const { link, direction, arrivesUs } of kernel.inFlight())
			if (Number.isFinite(arrivesUs)) crossed.add(`${plan.links[link]?.name} ${direction}`);
	}
	return { crossed, view };
}

describe("a link direction in use is up exactly when messages still cross it", () => {
	const usedDirections = listCrossedDirections(buildPlan([])).crossed;

	test.each([
		"partition {a b} {c d}",
		"partition {a} {b c d}",
		"partition {a c} {b d}",
		"partition {a} {b}",
		"partition {a} {c d}",
		"cut a b",
		"cut a -> b",
		"hold b -> a",
		"set link a -> b loss 1",
		"cut east west",
		"pause c",
	])("after %s", (line) => {
		const { crossed, view } = listCrossedDirections(buildPlan([line]));
		for (const link of view.links)
			for (const direction of linkDirections) {
				const name = `${link.name} ${direction}`;
				// A paused node sends nothing.
				const isSilent = line === "pause c" && name === "c west forward";
				if (crossed.has(name) || (usedDirections.has(name) && !isSilent))
					expect(link[direction] === "up", name).toBe(crossed.has(name));
			}
	});
});

test("a partition keeps the faults of the links that it blocks", () => {
	const { links } = start(buildPlan(["cut a -> b", "hold b -> a", "partition {a} {b}"])).viewAt(faultUs + 1);
	expect(links[0]).toMatchObject({
		forward: "cut",
		backward: "blocked",
		underPartition: { forward: "cut", backward: "clogged" },
	});
});

test("messages that cannot be sent count as lost on the link that stops them", () => {
	for (const line of ["cut c west", "partition {c} {a b d}"]) {
		const { viewAt } = start(buildPlan([line]));
		const before = viewAt(faultUs + 20_000).links;
		const after = viewAt(faultUs + 25_000).links;
		const lost = after.map(({ dropped }, link) => dropped - (before[link]?.dropped ?? 0));
		expect(lost, line).toEqual([0, 0, 0, 6, 0, 0, 0, 0]);
	}
});

describe("a detour", () => {
	const detourLines = (...commands: readonly string[]): readonly string[] => {
		const { viewAt, lines } = start(buildPlan(commands));
		viewAt(faultUs + 1);
		return lines.take().lines.flatMap(({ text }) => (text.includes("detour") ? [text] : []));
	};

	test("is reported with its route", () => {
		expect(detourLines("cut a -> b")).toEqual(["messages from a to b take a detour: a → east → b"]);
		expect(detourLines("cut east -> west")).toEqual([
			"messages from a to c (and 3 more pairs of nodes) take a detour: a → east → north → west → c",
		]);
	});

	test("is not reported if no route is left, or the cut link was not in use", () => {
		expect(detourLines("cut a *")).toEqual([]);
		expect(detourLines("cut a b", "partition {a} {b}")).toEqual([]);
		expect(detourLines("cut east north")).toEqual([]);
	});
});

test("a past time shows the messages that were just lost, apart from those in transit", () => {
	const log = new MemoryLog("front-door", { untilUs: 400_000, story: ["100ms crash web-3"] }).open();
	const { view, flights } = new StateIndex(log, services).at(log, 300_000);
	const lost = flights.filter(({ lostUs }) => lostUs !== null);
	expect(lost.length).toBeGreaterThan(0);
	expect([lost.length, flights.length - lost.length]).toEqual([
		countLost(view.messages),
		countInTransit(view.messages),
	]);
});

test("the log and the live run list the same messages on the same links, and the count agrees", () => {
	const plan = buildPlan(["cut a b", "hold east -> west", "pause b", "set link d west latency 9ms"], {
		duplicateRatio: 0.3,
		lossRatio: 0.2,
	});
	const { kernel, tracker, viewAt } = start(plan);
	const liveState = new LiveState(kernel);
	for (const line of ["heal all", "resume b", "crash c"]) kernel.command(line, 70_000);
	const waits = new Set<string | undefined>();
	for (let atUs = 30_000; atUs < 95_000; atUs += 3_700) {
		const view = viewAt(atUs);
		const live = listLiveFlights(plan, view, liveState.renderState(1));
		const inTransit = live.flights.filter(({ lostUs }) => lostUs === null);
		const describeAll = (flights: typeof live.flights): readonly string[] =>
			flights
				.map(({ from, sequence, copy, link, backward, enteredUs, waitsFor }) =>
					[from, sequence, copy, link, backward, enteredUs, waitsFor].join(" "),
				)
				.sort();
		expect(describeAll(tracker.list(view, 2_000).flights), `at ${atUs}`).toEqual(describeAll(inTransit));
		expect([countInTransit(view.messages), live.flightsOmitted]).toEqual([inTransit.length, 0]);
		for (const { waitsFor } of inTransit) waits.add(waitsFor);
	}
	expect(waits).toEqual(new Set([undefined, "heal", "resume"]));
});
