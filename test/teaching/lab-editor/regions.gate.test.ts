/** Moving nodes between regions, and deleting members of groups. */

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { checkLab } from "../../../src/lab-editor/advice/check-lab.ts";
import type { LabEdit } from "../../../src/lab-editor/model.ts";
import { outlinePlan } from "../../../src/lab-editor/outline-plan.ts";
import { registry } from "../../../src/os/registry.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { seedCount } from "../../support/depth.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { edit, linksOf, outlineOf, templateText } from "./editing.ts";

const cluster = `id: a
title: A
shows: A.
duration: 2s
regions:
  - { name: east, latency: 500us } # near
  - { name: west, latency: 2ms }
nodes:
  # The servers.
  - name: db-{n}
    count: 5 # a majority is 3
    services:
      - service: store
  - { name: crowd, role: client, services: [{ service: store-load }] }
links:
  - { between: [db-*, db-*], latency: 1ms }
  - { between: [crowd, db-*], latency: 30ms }
`;

const move = (region: string | undefined, ...names: readonly string[]): LabEdit => ({
	kind: "setRegion",
	names,
	region,
});
const planOf = (text: string): Plan => labPlan("lab", {}, text);
const namesOf = (text: string): readonly string[] => planOf(text).nodes.map(({ name }) => name);
const problemsOf = (text: string) => checkLab({ text, services: registry.values() }).problems;

/** The shortest travel time in a compiled plan, by Floyd-Warshall over its switches. */
function latenciesMs({ nodes, switches, links }: Plan): (from: string, to: string) => number {
	const names = [...nodes, ...switches].map(({ name }) => name);
	const known = new Map<string, number>();
	const get = (a: number, b: number): number => known.get(`${a} ${b}`) ?? Number.POSITIVE_INFINITY;
	for (const { a, b, forward, backward } of links)
		known.set(`${a} ${b}`, forward.floorUs).set(`${b} ${a}`, backward.floorUs);
	for (let via = nodes.length; via < names.length; via++)
		for (const a of names.keys())
			for (const b of names.keys()) known.set(`${a} ${b}`, Math.min(get(a, b), get(a, via) + get(via, b)));
	return (from, to) => get(names.indexOf(from), names.indexOf(to)) / 1_000;
}

test("two of five servers in another region are as far away as that region, and the group stays resizable", () => {
	const text = edit(cluster, move("west", "db-4", "db-5"), move("east", "db-1", "db-2", "db-3"), {
		kind: "setCount",
		path: ["nodes", 0],
		count: 6,
	});
	const latency = latenciesMs(planOf(text));
	expect([latency("db-1", "db-6"), latency("db-4", "db-5"), latency("db-1", "db-4"), latency("crowd", "db-4")]).toEqual(
		[1, 4, 42.5, 32],
	);
	expect(problemsOf(text)).toEqual([]);
});

test("after any moves and deletions, nodes have the latencies of their regions and still reach each other", async () => {
	const node = fc.constantFrom("db-1", "db-2", "db-3", "db-4", "db-5", "crowd");
	const step = fc.record({
		names: fc.uniqueArray(node, { minLength: 1, maxLength: 3 }),
		to: fc.constantFrom("east", "west", "east", "west", undefined, "trash"),
	});
	const accessMs = new Map([
		["east", 0.5],
		["west", 2],
	]);
	const property = fc.property(fc.array(step, { minLength: 1, maxLength: 6 }), (steps) => {
		const regions = new Map<string, string | undefined>(namesOf(cluster).map((name) => [name, undefined]));
		let text = cluster;
		for (const { names, to } of steps) {
			const present = names.filter((name) => regions.has(name));
			const [first = "crowd"] = present;
			if (to !== "trash") {
				text = edit(text, move(to, ...present));
				for (const name of present) regions.set(name, to);
			} else if (first !== "crowd" && regions.size > 3) {
				text = edit(text, { kind: "removeVertex", name: first });
				regions.delete(first);
			}
		}
		const plan = planOf(text);
		expect(plan.nodes.map(({ name, region }) => [name, plan.regions[region]])).toEqual([...regions]);
		expect(outlinePlan(outlineOf(text)).links.map(({ name }) => name)).toEqual(plan.links.map(({ name }) => name));
		expect(problemsOf(text)).toEqual([]);
		expect(text.match(/#.*/g)).toEqual(cluster.match(/#.*/g));
		const latency = latenciesMs(plan);
		const placed = [...regions].filter((entry): entry is [string, string] => entry[1] !== undefined);
		for (const [a, from] of placed)
			for (const [b, to] of placed.filter(([name]) => name !== a))
				expect(latency(a, b)).toBe(Number(accessMs.get(from)) + (from === to ? 0 : 40) + Number(accessMs.get(to)));
	});
	await fc.assert(property, { seed: 37, numRuns: seedCount(12, 30) });
});

test("a link with settings of its own survives a move", () => {
	const text = edit(cluster.replace("latency: 30ms", "latency: 30ms, loss: 5%"), move("west", "db-5"));
	expect(text).toContain("{ between: [crowd, db-*], latency: 30ms, loss: 5% }");
});

test("a group whose size is a parameter compiles for every size while its members move", () => {
	let text = edit(templateText("web-service"), { kind: "addPart", part: "region" });
	for (const name of ["web-3", "web-1", "web-2"]) {
		text = edit(text, move("region-1", name));
		for (const servers of ["2", "7"])
			expect(labPlan("lab", { parameters: { servers } }, text).nodes).toHaveLength(Number(servers) + 2);
	}
	expect(linksOf(text).filter((link) => link.startsWith("balancer"))).toEqual(["balancer crowd", "balancer region-1"]);
});

test("renaming or deleting a region reaches the members that are in it", () => {
	const text = edit(cluster, move("west", "db-5"), { kind: "rename", path: ["regions", 1], name: "coast" });
	expect(planOf(text).links.map(({ name }) => name)).toContain("db-5--coast");
	expect(edit(text, { kind: "removeVertex", name: "coast" })).not.toMatch(/coast|members/);
});

test("deleting a member keeps the names of the others, also through a resize and a rename", () => {
	const text = edit(cluster, { kind: "removeVertex", name: "db-2" });
	expect(namesOf(text)).toEqual(["db-1", "db-3", "db-4", "db-5", "crowd"]);
	const changed = edit(
		text,
		{ kind: "setCount", path: ["nodes", 0], count: 2 },
		{ kind: "rename", path: ["nodes", 0], name: "raft" },
	);
	expect(namesOf(changed)).toEqual(["raft-1", "raft-3", "crowd"]);
	expect(edit(cluster, { kind: "removeVertex", name: "db-5" })).toBe(cluster.replace("count: 5", "count: 4"));
});

test("deleting a member lowers the parameter that sets the group's size", () => {
	const text = edit(templateText("web-service"), { kind: "removeVertex", name: "web-1" });
	expect(namesOf(text)).toEqual(["crowd", "balancer", "web-2", "web-3"]);
	expect(planOf(text).parameters).toEqual({ servers: 2 });
});
