/** The pure parts of the workloads: JSON, topologies, sums and statistics. */
import { expect, test } from "vitest";
import { Choices } from "../../engine/faults/choices.ts";
import { isSubsetSum } from "./counter-checker.ts";
import type { ReplyValue, RequestBody } from "./fact-names.ts";
import type { Operation } from "./history.ts";
import { jsonText, parseBody } from "./json.ts";
import { measureHistory } from "./statistics.ts";
import { buildTopology, topologyNames } from "./topology.ts";

test("JSON keeps long integers, and does not mistake texts or fractions for them", () => {
	const json =
		'{"a":[18446744073709551615,-9007199254740993,"18446744073709551615","\\"12345678901234567890",0.12345678901234568],"type":"x"}';
	expect(jsonText(parseBody(["x", json]))).toBe(json);
});

const nodes = (count: number): readonly string[] => Array.from({ length: count }, (_, index) => `n${index}`);

test("topologies have Maelstrom's shapes", () => {
	expect(buildTopology("grid", nodes(5))).toEqual({
		n0: ["n3", "n1"],
		n1: ["n4", "n2", "n0"],
		n2: ["n1"],
		n3: ["n0", "n4"],
		n4: ["n1", "n3"],
	});
	expect(buildTopology("line", nodes(3))).toEqual({ n0: ["n1"], n1: ["n0", "n2"], n2: ["n1"] });
	expect(buildTopology("total", nodes(3)).n1).toEqual(["n0", "n2"]);
	expect(buildTopology("tree", nodes(6))).toMatchObject({ n0: ["n1", "n2"], n1: ["n0", "n3", "n4"], n2: ["n0", "n5"] });
	expect(buildTopology("tree4", nodes(7))).toMatchObject({ n0: ["n1", "n2", "n3", "n4"], n1: ["n0", "n5", "n6"] });
});

test.each(topologyNames)("the topology %s is symmetric and connected at every size", (name) => {
	for (let count = 1; count <= 26; count++) {
		const topology = buildTopology(name, nodes(count));
		const reached = new Set(["n0"]);
		for (const node of reached)
			for (const other of topology[node]!) if (topology[other]!.includes(node)) reached.add(other);
		expect(reached.size).toBe(count);
		expect(
			Object.entries(topology).filter(([node, others]) => others.some((other) => !topology[other]!.includes(node))),
		).toEqual([]);
	}
});

test("subset sums agree with trying all subsets", () => {
	for (let seed = 1; seed <= 50; seed++) {
		const choices = new Choices(seed);
		const deltas = Array.from({ length: choices.below(6) }, () => choices.below(10) - 5);
		const sums = new Set(deltas.reduce((all, delta) => all.flatMap((sum) => [sum, sum + delta]), [0]));
		const targets = Array.from({ length: 61 }, (_, index) => index - 30);
		expect(new Set(targets.filter((target) => isSubsetSum(deltas, target))), `seed ${seed}`).toEqual(sums);
	}
});

test("the stable latency ends with the last read that lacks the value", () => {
	const ok = (calledUs: number, request: RequestBody, value: ReplyValue = null): Operation => ({
		...{ client: "c1", server: "n0", phase: "load", request, calledUs },
		...{ completedUs: calledUs + 10, outcome: { kind: "ok", value } },
	});
	const read = (calledUs: number, values: readonly number[]): Operation => ok(calledUs, { type: "read" }, values);
	const statistics = measureHistory([
		...[1, 2, 3, 4].map((message) => ok(0, { type: "broadcast", message })),
		read(100, [1, 3]),
		read(200, [1, 2, 3]),
		read(500, [1, 2]),
		read(900, [1, 2, 3]),
		{ ...read(950, []), outcome: { kind: "unknown", code: null, problem: "got no reply" } },
	]);
	expect(statistics).toMatchObject({
		operations: 9,
		succeeded: 8,
		latency: { maxUs: 10 },
		stableLatency: { medianUs: 90, maxUs: 490 },
	});
});
