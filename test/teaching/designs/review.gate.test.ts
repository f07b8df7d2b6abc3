import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { buildDesignLab, requireValidTask } from "../../../src/engine/design-test/design-lab.ts";
import { compile, type LabText } from "../../../src/engine/run/lab-text.ts";
import { registry, serviceTables } from "../../../src/os/registry.ts";
import { reviewDesign } from "../../../src/shared/design/review.ts";
import { readTask, startingDesign } from "../../../src/shared/design/task.ts";
import { QuorateError } from "../../../src/shared/errors.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { seedCount } from "../../support/depth.ts";
import { designs, designWith, taskLab } from "../../support/teaching/design-task.ts";

const labOf = (text: string): LabText => ({ text, fileName: "lab.yaml", guide: "" });
const planOf = (design: string, task = taskLab): Plan =>
	compile(buildDesignLab(serviceTables, { task: labOf(task), design }), registry, {}).plan;

function changed(text: string, from: string, to: string): string {
	expect(text).toContain(from);
	return text.replace(from, to);
}

const server = "{ service: web-server }";

describe("a design", () => {
	test.each([
		["less load", "ratePerSecond: 20", "ratePerSecond: 1", "“ratePerSecond” of crowd: it must stay 20"],
		["a fixed setting left out", ", ratePerSecond: 20", "", "“ratePerSecond” of crowd"],
		["a faster server", server, "{ service: web-server, config: { MeanWork: 1us } }", "“meanWork” of web-1"],
		["more cores", "role: web,", "role: web, cores: 8,", "number of cores of web-1"],
		["a faster disk", "role: web,", "role: web, disk: { sync: 1us },", "disk of web-1"],
		["the role of a client", "role: web,", "role: client,", "role of web-1"],
		["its own latency", "role: web,", "role: web, latency: 1us,", "latency between web-1 and its region"],
		["another service", server, "{ service: store }", "web-1 is not one of the task's parts"],
		[
			"a server on a given node",
			"      - service: balancer",
			`      - ${server}\n      - service: balancer`,
			"services of door",
		],
		["a moved given node", "role: client,", "role: client, region: east,", "fixes the node crowd"],
		["a machine in no region", "region: east, ", "", "web-1 must be in one of the regions east and west"],
		["a faster region", "east, latency: 1ms", "east, latency: 1us", "fixes the region east"],
		["a new region", "regions:", "regions:\n  - { name: moon }", "add the region moon"],
		["a new switch", "links:", "switches: [{ name: hub }]\nlinks:", "add the switch hub"],
		["a faster link", "latency: 5ms", "latency: 5ms, backward: { latency: 1ms }", "link between crowd and door"],
		["a link left out", "[east, west]]", "[east]]", "link between door and west, so it must stay"],
		["a link between regions", "links:", "links:\n  - { between: [east, west], latency: 3ms }", "add the link"],
		["a shortcut", "links:", "links:\n  - { between: [web-1, web-2], latency: 3ms }", "does not allow a link"],
		["a mistyped id", "id: canteen", "id: Canteen", "expected an id"],
		["a mistyped region", "east, latency: 1ms", "east, latency: 1", "expected a duration"],
		["a shorter run", "duration: 3s", "duration: 1s", "It must stay 3s"],
		["its own checks", "links:", "checks: []\nlinks:", "fixes the checks"],
		["a repair", "links:", "scenario: [1.1s restart web-1]\nlinks:", "fixes the scenario"],
		["a repair under the older key", "links:", "story: [1.1s restart web-1]\nlinks:", "fixes the scenario"],
		["25 machines", "name: web-2,", 'name: "w{n}", count: 24,', "at most 24 machines"],
	])("with %s is refused with the reason", (_, from, to, reason) => {
		expect(() => planOf(changed(designs.right, from, to))).toThrow(reason);
	});

	test("with its own budget is refused", () => {
		expect(() => planOf(changed(taskLab, "budget: 2", "budget: 9"))).toThrow("the budget");
	});

	test("has its problem at the changed value", () => {
		const [problem] = reviewDesign(readTask(taskLab), designs.tampered, registry.values()).problems;
		expect(designs.tampered.slice(0, problem?.endOffset)).toMatch(/ratePerSecond: 1$/);
	});

	test.each([
		["an open setting", "retries: 3", "retries: 1"],
		["another unit", "tryTimeout: 100ms", "tryTimeout: 0.1s"],
		["a default written out", "role: web,", "role: web, cores: 1,"],
		["a link's ends swapped", "[crowd, door]", "[door, crowd]"],
		["a group", "name: web-2,", 'name: "box-{n}", count: 1,'],
		["a given node's position", "role: client,", "role: client, position: [0, 1],"],
	])("with %s gets the task's checks", (_, from, to) => {
		expect(planOf(changed(designs.right, from, to)).checks.map(({ id }) => id)).toEqual(["served"]);
	});

	test("may have an allowed link, but only with the task's values", () => {
		const linked = (latency: string): string =>
			`${designs.oneRegion}  - { between: [web-1, web-2], latency: ${latency} }`;
		expect(planOf(linked("3ms")).links.at(-1)?.name).toBe("web-1--web-2");
		expect(() => planOf(linked("1ms"))).toThrow("It must have only latency: 3ms");
	});

	test("pays for the part whose hardware it has, up to that part's limit", () => {
		const large = `    - { id: large, title: Large, cost: 5, max: 1, node: { role: web, cores: 4, services: [${server}] } }\n`;
		const task = changed(taskLab, "  settings:", `${large}  settings:`);
		const design = changed(designs.right, "role: web,", "role: web, cores: 4,");
		expect(reviewDesign(readTask(task), design, registry.values())).toMatchObject({ cost: 6, problems: [] });
		expect(() => planOf(designs.right.replaceAll("role: web,", "role: web, cores: 4,"), task)).toThrow(
			"at most 1 machine",
		);
	});

	test.each([false, true])("that is the starting one compiles like the task (with checks: %s)", (includesChecks) => {
		expect(planOf(startingDesign(taskLab, { includesChecks }))).toEqual(compile(labOf(taskLab), registry, {}).plan);
	});

	test("after a random edit is refused, or has the task's users, links and machines", async () => {
		const fixedPartsOf = ({ nodes, links, untilUs, checks, story }: Plan): unknown => ({
			crowd: nodes.find(({ name }) => name === "crowd"),
			machines: new Set(nodes.slice(2).map(({ name: _, region: _region, ...node }) => JSON.stringify(node))),
			links: new Set(links.map(({ forward, backward }) => JSON.stringify([forward, backward]))),
			untilUs,
			checks,
			story,
		});
		const text = designWith("east", "west");
		const expected = fixedPartsOf(planOf(text));
		const edits = fc.tuple(fc.nat(text.length), fc.nat(3), fc.constantFrom("", "7", "x", "#", "\n", "[", ".inf"));
		const property = fc.property(edits, ([offset, length, insert]) => {
			try {
				const plan = planOf(text.slice(0, offset) + insert + text.slice(offset + length));
				expect(fixedPartsOf(plan)).toEqual(expected);
			} catch (error) {
				if (!(error instanceof QuorateError) || error.code !== "lab-invalid") throw error;
			}
		});
		await fc.assert(property, { seed: 1, numRuns: seedCount(120, 400) });
	});

	test.each(["", "[", "- 1", "nodes: 5", designs.right.replace(": 20", ": .inf")])(
		"that is no lab is refused",
		(text) => {
			expect(() => planOf(text)).toThrow(expect.objectContaining({ code: "lab-invalid" }));
		},
	);
});

describe("a task", () => {
	const check = (text: string): void =>
		requireValidTask(serviceTables, labOf(text), compile(labOf(text), registry, {}).plan);

	test.each([
		["no check after its faults", " after 1.5s", "", "users are served"],
		["a check before its random faults", "after 1.5s", "after 1.2s", "as late as 1.3s"],
		["a time limit that outlasts the run", "within 800ms", "within 2s", "users are served"],
		[
			"a check of a named machine",
			"checks:",
			"checks:\n  - { id: up, expression: crashes of web-* <= 9, shows: Up. }",
			"by role",
		],
		["a client's targets by name", "target: door", "target: [door, web-1]", "by role"],
		["servers by name", '"role:web"', "web-*", "by role"],
		["a fault of a named machine", "crash <machine>", "crash web-1", "write <machine>"],
		["a misspelt placeholder", "<machine>", "<machin>", "unknown placeholder: machin"],
		["a misspelt command", "crash <region>", "crsh <region>", "crsh"],
		["a repeated fault", "1s crash <machine>", "every 1s 2 times crash <machine>", "one fixed time"],
		[
			"advice for an unknown check",
			"  randomRuns",
			"  advice: [{ check: x, text: Y }]\n  randomRuns",
			"unknown check: x",
		],
		["a misspelt setting", "balancer.retries", "balancer.retrys", "unknown setting"],
		["an unknown region", "regions: [east, west]", "regions: [east, north]", "unknown region: north"],
		["an unknown end of a link", "[web, web]", "[web, web-1]", "found web-1"],
		[
			"an invalid part",
			`node: { role: web, services: [${server}]`,
			"node: { services: [{ service: store, config: { x: 1 } }]",
			'"x"',
		],
		["a node that is neither given nor a part", "[crowd, door]\n", "[crowd]\n", "door is not one of the task's parts"],
	])("with %s is reported", (_, from, to, reason) => {
		expect(() => check(changed(taskLab, from, to))).toThrow(reason);
	});

	test.each([
		"cut <web> door",
		"cut <web> <other web>",
		"partition {<web>} {crowd}",
		"partition {<machine>} {role:web}",
	])("with the fault %s is valid, whichever nodes it starts with", (command) => {
		expect(() => check(changed(taskLab, "crash <region>", command))).not.toThrow();
	});
});
