import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { EventKind } from "../../shared/events/event-schema.ts";
import { LocalClocks } from "./local-clocks.ts";
import { TimelineLayout, type TimelineLayoutInput } from "./timeline-layout.ts";
import { nameColumnPx } from "./timeline-scene.ts";
import type { DiagramArrow, DiagramEvent, TimelineTimeBase } from "./timeline-types.ts";

const scale = { fromUs: 0, toUs: 1_000, widthPx: 1_000 };
const plan = {
	nodes: [{ name: "a" }, { name: "b" }, { name: "c" }],
	links: [],
	names: [],
} as unknown as TimelineLayoutInput["plan"];

function event(index: number, node: number, lamport: number, kind: EventKind = "timerFired"): DiagramEvent {
	return { index, node, lamport, kind, atUs: index * 10 };
}

function arrow(from: DiagramEvent, to: DiagramEvent): DiagramArrow {
	return {
		from: from.node,
		to: to.node,
		name: 0,
		sentIndex: from.index,
		sentUs: from.atUs,
		endIndex: to.index,
		endUs: to.atUs,
		fate: "delivered",
	};
}

function createLayout(
	timeBase: TimelineTimeBase,
	events: readonly DiagramEvent[],
	arrows: readonly DiagramArrow[] = [],
	clocks: LocalClocks | null = null,
): TimelineLayout {
	return new TimelineLayout({ plan, scale, timeBase, clocks, events, arrows });
}

describe("in logical time", () => {
	const crash = event(3, 0, 0, "nodeCrashed");
	const boot = event(5, 0, 0, "nodeBooted");
	const events = [event(1, 0, 1), event(2, 1, 1), crash, event(4, 1, 2), boot, event(6, 0, 2), event(7, 1, 3)];

	test.each(["causal", "vector"] as const)(
		"%s: control events lie between the neighbouring events of their lane",
		(timeBase) => {
			const layout = createLayout(timeBase, events);
			const [before, crashX, bootX, after] = [events[0], crash, boot, events[5]].map((diagramEvent) =>
				layout.xOfEvent(diagramEvent as DiagramEvent),
			) as [number, number, number, number];
			expect(before).toBeLessThan(crashX);
			expect(crashX).toBeLessThan(bootX);
			expect(bootX).toBeLessThan(after);
		},
	);

	test("a node band spans from its start event to its end event", () => {
		const layout = createLayout("causal", events);
		const span = layout.spanOn(0, { fromUs: crash.atUs, toUs: boot.atUs, index: crash.index }, 1_000);
		expect(span).toEqual({ from: layout.xOfEvent(crash), to: layout.xOfEvent(boot) });
	});

	test("an active band that began before the visible range spans the whole lane, even an empty one", () => {
		const layout = createLayout("causal", events);
		expect(layout.spanOn(2, { fromUs: -50, toUs: null, index: 0 }, 5_000)).toEqual({
			from: nameColumnPx,
			to: nameColumnPx + scale.widthPx,
		});
		expect(layout.spanOn(2, { fromUs: -50, toUs: -10, index: 0 }, 5_000)).toBeUndefined();
	});

	test("the cut crosses each lane after its last event at or before that time", () => {
		const layout = createLayout("causal", events);
		const cut = layout.cutOf([0, 1, 2], 40);
		expect(cut.map(({ lastRank }) => lastRank)).toEqual([1, 2, undefined]);
		const [xOnA, xOnB] = cut.map(({ x }) => x) as [number, number];
		expect(xOnA).toBeGreaterThan(layout.xOfEvent(crash));
		expect(xOnA).toBeLessThan(layout.xOfEvent(boot));
		expect(xOnB).toBeGreaterThan(layout.xOfEvent(events[3] as DiagramEvent));
		expect(xOnB).toBeLessThan(layout.xOfEvent(events[6] as DiagramEvent));
	});

	test("a time outside the visible range has no cut", () => {
		expect(createLayout("causal", events).cutOf([0, 1], 1_001)).toEqual([]);
	});
});

/** Random event sequences. An event with `from` receives a message sent by that node's latest event. */
const eventSequences = fc.array(fc.record({ node: fc.nat(2), from: fc.option(fc.nat(2)) }), {
	minLength: 1,
	maxLength: 40,
});

test("the cut is consistent: no message crosses it backwards", async () => {
	await fc.assert(
		fc.property(
			eventSequences,
			fc.nat(420),
			fc.constantFrom("causal" as const, "vector" as const),
			(steps, atUs, timeBase) => {
				const events: DiagramEvent[] = [];
				const arrows: DiagramArrow[] = [];
				const lastEventByNode = new Map<number, DiagramEvent>();
				steps.forEach(({ node, from }, i) => {
					const sent = from === null || from === node ? undefined : lastEventByNode.get(from);
					const diagramEvent = event(
						i + 1,
						node,
						Math.max(lastEventByNode.get(node)?.lamport ?? 0, sent?.lamport ?? 0) + 1,
					);
					if (sent !== undefined) arrows.push(arrow(sent, diagramEvent));
					events.push(diagramEvent);
					lastEventByNode.set(node, diagramEvent);
				});
				const layout = createLayout(timeBase, events, arrows);
				const cut = new Map(layout.cutOf([0, 1, 2], atUs).map(({ node, x }) => [node, x]));
				const isPast = (diagramEvent: DiagramEvent): boolean =>
					layout.xOfEvent(diagramEvent) < (cut.get(diagramEvent.node) as number);
				for (const diagramEvent of events) expect(isPast(diagramEvent)).toBe(diagramEvent.atUs <= atUs);
				for (const { sentIndex, endIndex } of arrows) {
					if (isPast(events[endIndex - 1] as DiagramEvent))
						expect(isPast(events[sentIndex - 1] as DiagramEvent)).toBe(true);
				}
			},
		),
		{ seed: 11, numRuns: 300 },
	);
});

test("in local time, the cut is at each node's own reading", () => {
	const clocks = new LocalClocks({
		fromUs: 0,
		stepUs: 1_000,
		points: 2,
		nodes: [0, 1],
		wallUs: Float64Array.of(-100, 900, 50, 1_050),
	});
	const cut = createLayout("local", [], [], clocks).cutOf([0, 1, 2], 300);
	expect(cut.map(({ x }) => x - nameColumnPx)).toEqual([200, 350, 300]);
});
