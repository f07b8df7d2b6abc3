/**
 * Compares an event's causal cone (its causal past and future, with their nodes, links and messages) with a brute-force
 * search over the happened-before relation.
 */

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { MemoryLog } from "../../../test/support/runs/memory-log.ts";
import { decodeRecord } from "../../shared/events/event-record.ts";
import { messageKey } from "../../shared/events/message-pairing.ts";
import { planIndexOf } from "../../shared/plan/plan-index.ts";
import type { OpenLog } from "../session-store/log-location.ts";
import { computeCausalCone } from "./causality.ts";

const runs = [
	[
		"front-door",
		{
			untilUs: 900_000,
			story: ["300ms crash web-3", "400ms cut balancer web-2", "600ms heal all", "700ms restart web-3"],
		},
	],
	["elections", { untilUs: 1_500_000 }],
	["causal-broadcast", { variant: "lossy" }],
] as const;

const transitKinds = new Set(["messageDropped", "messageDuplicated", "messageHeld", "messageForwarded"]);
const commandKinds = new Set(["commandApplied", "commandRefused"]);

interface TestEvent {
	readonly kind: string;
	readonly atUs: number;
	readonly node: number;
	readonly fields: { readonly [field: string]: number | string };
}

/** Direct happened-before edges, derived straight from the definition. */
function happenedBeforeEdges(events: readonly TestEvent[]): readonly (readonly [before: number, after: number])[] {
	const edges: [number, number][] = [];
	const lastIndexByNode = new Map<number, number>();
	const sendIndexByKey = new Map<string, number>();
	/** Index of each message's latest forward or hold event. */
	const transitIndexByKey = new Map<string, number>();
	events.forEach(({ kind, node, fields }, index) => {
		if (transitKinds.has(kind)) {
			const key = messageKey(node, Number(fields.sequence));
			edges.push([sendIndexByKey.get(key) as number, index]);
			if (kind === "messageForwarded" || kind === "messageHeld") transitIndexByKey.set(key, index);
			return;
		}
		if (node < 0) return;
		const last = lastIndexByNode.get(node);
		if (last !== undefined) edges.push([last, index]);
		lastIndexByNode.set(node, index);
		if (kind === "messageSent") sendIndexByKey.set(messageKey(node, Number(fields.sequence)), index);
		if (kind !== "messageDelivered") return;
		const key = messageKey(Number(fields.from), Number(fields.sequence));
		edges.push([sendIndexByKey.get(key) as number, index]);
		const transitIndex = transitIndexByKey.get(key);
		if (transitIndex !== undefined) edges.push([transitIndex, index]);
	});
	return edges;
}

function reachableFrom(edges: readonly (readonly [number, number])[], from: number): ReadonlySet<number> {
	const successors = new Map<number, number[]>();
	for (const [a, b] of edges) successors.set(a, [...(successors.get(a) ?? []), b]);
	const reached = new Set<number>();
	const stack = [from];
	for (let current = stack.pop(); current !== undefined; current = stack.pop()) {
		for (const to of successors.get(current) ?? []) {
			if (reached.has(to)) continue;
			reached.add(to);
			stack.push(to);
		}
	}
	return reached;
}

/** Uses short slices, which must not affect the result. */
function queryCone(openLog: OpenLog, index: number, limit: number): ReturnType<typeof computeCausalCone> {
	return computeCausalCone(
		{ log: () => openLog, sliceEvents: 100, yieldControl: () => Promise.resolve() },
		index,
		limit,
	);
}

describe.each(runs)("in %s", (lab, overrides) => {
	const log = new MemoryLog(lab, overrides);
	const openLog = log.open();
	const events = log.events.map(({ words, start }) => decodeRecord(words, start) as TestEvent);
	const edges = happenedBeforeEdges(events);
	const reversedEdges = edges.map(([a, b]) => [b, a] as const);
	const isNodeEvent = (index: number): boolean =>
		!commandKinds.has(events[index]?.kind ?? "") && (events[index]?.node ?? -1) >= 0;
	const isInjected = (index: number): boolean => /^node(Crashed|Restarting)$/.test(events[index]?.kind ?? "");
	const indexes = events.flatMap((_, index) => (isNodeEvent(index) && !isInjected(index) ? [index] : []));

	test("the cone has exactly the events that happened before and after an event", async () => {
		expect(indexes.length).toBeGreaterThan(200);
		await fc.assert(
			fc.property(fc.constantFrom(...indexes), async (index) => {
				const cone = await queryCone(openLog, index, 20_000);
				expect(cone.truncated).toBe(false);
				// Commands are reported in addition; they have no happened-before edges.
				expect(new Set(cone.past.filter((entry) => !commandKinds.has(events[entry]?.kind ?? "")))).toEqual(
					reachableFrom(reversedEdges, index),
				);
				expect(new Set(cone.future)).toEqual(reachableFrom(edges, index));
			}),
			{ seed: 4, numRuns: 15 },
		);
	});

	test("the cone's nodes, links and messages match its events", async () => {
		const names = planIndexOf(log.kernel.plan).vertexNames;
		await fc.assert(
			fc.property(fc.constantFrom(...indexes), async (index) => {
				const { past, future, nodes, links, messages } = await queryCone(openLog, index, 20_000);
				const originIndexes = transitKinds.has(events[index]?.kind ?? "") ? [] : [index];
				const nodesOfEvents = (list: readonly number[]): ReadonlySet<number> =>
					new Set(
						[...list, ...originIndexes].flatMap((entry) =>
							isNodeEvent(entry) && !transitKinds.has(events[entry]?.kind ?? "") ? [events[entry]?.node ?? -1] : [],
						),
					);
				const nodesOnSide = (side: string): ReadonlySet<number> =>
					new Set(nodes.flatMap((entry) => (entry.side === side || entry.side === "both" ? [entry.node] : [])));
				expect(nodesOnSide("past")).toEqual(nodesOfEvents(past));
				expect(nodesOnSide("future")).toEqual(nodesOfEvents(future));
				const futureSent = [index, ...future].filter((entry) => events[entry]?.kind === "messageSent");
				expect(messages.filter(({ side }) => side === "future").length).toBe(futureSent.length);
				const arrived = [...past, ...originIndexes].filter((entry) => events[entry]?.kind === "messageDelivered");
				const expectedPast = new Set(
					arrived.map((entry) =>
						messageKey(Number(events[entry]?.fields.from), Number(events[entry]?.fields.sequence)),
					),
				);
				if (originIndexes.length > 0)
					expect(
						new Set(
							messages.filter(({ side }) => side === "past").map(({ from, sequence }) => messageKey(from, sequence)),
						),
					).toEqual(expectedPast);
				for (const { link, side } of links) {
					const { a, b } = log.kernel.plan.links[link] ?? { a: -1, b: -1 };
					// Both ends of a link in the cone are in the cone too, unless one is a switch.
					const ends = [a, b].filter((vertex) => vertex < log.kernel.plan.nodes.length);
					if (ends.length === 2 && originIndexes.length > 0)
						expect(
							ends.filter((end) => nodes.some(({ node }) => node === end)),
							`${names[a]} ${names[b]} ${side}`,
						).toHaveLength(2);
				}
			}),
			{ seed: 5, numRuns: 15 },
		);
	});
});

test("a command's effects are in its future, and the command is their only cause", async () => {
	const log = new MemoryLog("front-door", runs[0][1]);
	const events = log.events.map(({ words, start }) => decodeRecord(words, start) as TestEvent);
	const crashIndex = events.findIndex(({ kind }) => kind === "nodeCrashed");
	const commandIndex = events.findLastIndex(({ kind }, index) => kind === "commandApplied" && index < crashIndex);
	const planIndex = planIndexOf(log.kernel.plan);
	expect(await queryCone(log.open(), crashIndex, 5_000)).toMatchObject({ past: [commandIndex], nearest: { past: [] } });
	const { future, nodes } = await queryCone(log.open(), commandIndex, 5_000);
	expect(future[0]).toBe(crashIndex);
	expect(nodes).toContainEqual({ node: planIndex.vertexOf("web-3"), side: "future" });
	const cutIndex = events.findIndex(({ kind }) => kind === "linkCut");
	const { links } = await queryCone(log.open(), cutIndex, 5_000);
	expect(links).toEqual([
		{
			link: planIndex.linkBetween(planIndex.vertexOf("balancer") ?? -1, planIndex.vertexOf("web-2") ?? -1),
			side: "both",
		},
	]);
});

test("a truncated cone still reports the nodes that it reaches", async () => {
	const log = new MemoryLog("front-door", runs[0][1]);
	const { future, truncated, nodes } = await queryCone(log.open(), 40, 10);
	expect(future).toHaveLength(10);
	expect(truncated).toBe(true);
	expect(nodes.length).toBe(log.kernel.plan.nodes.length);
});

test("nodes are listed in the order in which the cone reaches them", async () => {
	const log = new MemoryLog("front-door", runs[0][1]);
	const events = log.events.map(({ words, start }) => decodeRecord(words, start) as TestEvent);
	const nodeEventIndexes = events.flatMap(({ kind, node }, index) =>
		node >= 0 && !transitKinds.has(kind) && !commandKinds.has(kind) ? [index] : [],
	);
	await fc.assert(
		fc.property(fc.constantFrom(...nodeEventIndexes), async (index) => {
			const { past, future, nearest } = await queryCone(log.open(), index, 20_000);
			const originNode = events[index]?.node;
			const inOrder = (side: readonly number[]): readonly number[] => [
				...new Set(
					side.flatMap((entry) =>
						transitKinds.has(events[entry]?.kind ?? "") || (events[entry]?.node ?? -1) < 0
							? []
							: [events[entry]?.node as number],
					),
				),
			];
			expect(nearest.past).toEqual(inOrder(past).filter((node) => node !== originNode));
			expect(nearest.future).toEqual(inOrder(future).filter((node) => node !== originNode));
		}),
		{ seed: 9, numRuns: 10 },
	);
});
