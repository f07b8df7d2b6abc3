import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { checkLab } from "../../../src/lab-editor/advice/check-lab.ts";
import { applyEdit } from "../../../src/lab-editor/edits/apply-edit.ts";
import type { LabEdit } from "../../../src/lab-editor/model.ts";
import { paletteEntries } from "../../../src/lab-editor/palette/palette-entries.ts";
import { registry } from "../../../src/os/registry.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { catalogue, edit, outlineOf, readyParts, templateText } from "./editing.ts";

const empty = templateText("empty");
const seeds = Array.from({ length: Number(process.env.QUORATE_SEEDS ?? 1) }, (_, index) => index + 1);
const add = (part: string): LabEdit => ({ kind: "addReadyPart", part });
const addNode = (service: string): LabEdit => ({ kind: "addServiceNode", service });
const faults = (...lines: string[]): LabEdit => ({ kind: "addScenario", lines });
const pathOf = (text: string, label: string) =>
	outlineOf(text).entries.find((entry) => entry.label === label)?.path ?? [];
const failedChecks = (text: string): readonly string[] => runPlan(labPlan("built", {}, text), 1).failed;

/** The editor reports nothing, every check passes, and no message is lost for lack of a link. */
function expectHealthy(text: string, { mayHaveIdleNodes = false } = {}): void {
	const { problems } = checkLab({ text, services: registry.values() });
	const unexpected = problems.filter(({ cause }) => !(mayHaveIdleNodes && cause?.code === "service-unused"));
	expect(unexpected.map(({ message }) => message)).toEqual([]);
	const checked = edit(text, { kind: "addCheck", expression: "count messageDropped == 0" });
	for (const seed of seeds) expect(runPlan(labPlan("built", {}, checked), seed).failures, `seed ${seed}`).toEqual([]);
}

function configure(text: string, label: string, config: { readonly [key: string]: string | number }): string {
	const path = [...pathOf(text, label), "services", 0, "config"];
	return edit(
		text,
		...Object.entries(config).map(([key, value]): LabEdit => ({ kind: "set", path: [...path, key], value })),
	);
}

describe.each(readyParts)("$title", ({ id, main, members }) => {
	const isResizable = id !== "failover-pair" && members.some(({ stem, count }) => stem === main && count !== undefined);

	test("runs and passes its checks", () => {
		expectHealthy(edit(empty, add(id)));
	});

	test.runIf(isResizable)("compiles for every size if the size is a parameter", () => {
		const text = edit(empty, add(id));
		const parameterised = edit(
			text,
			{ kind: "addParameter", parameter: { name: "size", type: "integer", min: 1, max: 20, default: 3 } },
			// biome-ignore lint/suspicious/noTemplateCurlyInString: a lab's parameter reference
			{ kind: "set", path: [...pathOf(text, `${main}-{n}`), "count"], value: "${size}" },
		);
		// A quorum of two needs two servers, and the compiler says so.
		for (const size of [id === "quorum-store" ? 2 : 1, 20]) {
			const { nodes } = labPlan("built", { parameters: { size: String(size) } }, parameterised);
			expect(nodes.filter(({ name }) => name.startsWith(`${main}-`))).toHaveLength(size);
		}
	});

	test("can be added twice", () => {
		expectHealthy(edit(empty, add(id), add(id)));
	});

	test.runIf(isResizable).each([3, 7])("works with %i servers, all of which get messages", (count) => {
		const text = edit(empty, add(id));
		expectHealthy(
			edit(
				text,
				{ kind: "setCount", path: pathOf(text, `${main}-{n}`), count },
				{ kind: "addCheck", expression: `delivered to ${main}-${count} >= 5` },
			),
		);
	});
});

test.each([
	["in the palette's order", readyParts],
	["in reverse order", readyParts.toReversed()],
])("all parts work side by side, added %s", (_, parts) => {
	expectHealthy(edit(empty, ...parts.map(({ id }) => add(id))));
});

test("a web tier leaves the balancer of a template with its own servers", () => {
	const text = edit(templateText("web-service"), add("web-tier"), {
		kind: "addCheck",
		expression: "requests to web2-* from balancer == 0",
	});
	expect(runPlan(labPlan("built", {}, text), 1).failures).toEqual([]);
});

const services = paletteEntries(catalogue).flatMap(({ item }) => ("service" in item ? [item.service] : []));

test.each(services)("the service %s runs on an empty plan and passes its checks", (service) => {
	const text = edit(empty, addNode(service));
	expect(text).toMatch(new RegExp(`service: ${service}\\b`));
	expectHealthy(text);
});

test("any three ready-wired parts and services work together", async () => {
	// More visitors overload a web tier, as they should.
	const others = services.filter((service) => service !== "crowd");
	const items = fc.constantFrom(...readyParts.map(({ id }) => add(id)), ...others.map(addNode));
	const addUnlessPresent = (text: string, next: LabEdit): string => {
		const result = applyEdit(text, next, catalogue);
		if (!result.isApplied) expect(result.message).toMatch(/^A lab needs this service only once/);
		return result.isApplied ? result.text : text;
	};
	await fc.assert(
		fc.property(fc.noBias(fc.tuple(items, items, items)), (edits) =>
			// A pair that switches off its peer has no use for the witness of a second pair.
			expectHealthy(edits.reduce(addUnlessPresent, empty), { mayHaveIdleNodes: true }),
		),
		{ seed: 1, numRuns: 10 * seeds.length, endOnFailure: true },
	);
});

type Breakage = (text: string) => string;
const during =
	(...lines: string[]): Breakage =>
	(text) =>
		edit(text, faults(...lines));
const withoutWitness: Breakage = (text) => edit(text, { kind: "remove", path: pathOf(text, "witness") });
const cutPair = during("3s cut server-1 server-2");

/** By part: ways to break it, each with the checks that must notice. */
const breakages: { readonly [part: string]: readonly (readonly [Breakage, ...string[]])[] } = {
	"raft-cluster": [
		[during("3s crash raft-1 raft-2"), "answered"],
		[
			(text) =>
				during(
					"1s partition {raft-1} {raft-2} {raft-3 client}",
					"3s partition {raft-1 client} {raft-2} {raft-3}",
					"7s heal all",
				)(configure(text, "raft-{n}", { quorum: 1 })),
			"linearizable",
			"one-leader",
		],
	],
	"failover-pair": [
		[(text) => cutPair(withoutWitness(text)), "one-active", "no-order-lost"],
		[during("3s crash server-*"), "orders-accepted"],
	],
	"web-tier": [
		[during("2s crash web-1 web-2"), "load"],
		[during("7s crash balancer"), "served"],
	],
	"file-system": [
		[during("1s crash blocks-*"), "saved"],
		[during("1s crash steward-*"), "opens-in-time"],
		[
			(text) => during("5s crash blocks-*", "6s restart blocks-*")(configure(text, "blocks-{n}", { sync: "off" })),
			"no-file-lost",
		],
		[
			(text) => {
				const unchecked = configure(configure(text, "blocks-{n}", { checksums: "off" }), "steward-{n}", {
					checksums: "off",
				});
				return during(...[1, 2, 3, 4].map((number) => `4s ask blocks-${number} "rot 100"`))(unchecked);
			},
			"right-bytes",
		],
	],
	"quorum-store": [
		[during("3s crash store-1 store-2 store-3 store-4"), "written"],
		[during("5s crash store-*", "5s wipe store-*", "6s restart store-*"), "reads-see-writes"],
		[(text) => configure(text, "store-{n}", { versions: "clock" }), "nothing-lost"],
	],
	cdn: [
		[during("3s crash edge-*"), "segments-arrive", "film-plays"],
		[(text) => configure(text, "edge-{n}", { cache: "off", coalesce: "off" }), "origin-spared"],
	],
	"gossip-group": [[during("1ms crash peer-8"), "everyone-learns"]],
	"primary-replicas": [
		[during("3s crash db-*"), "written"],
		[
			(text) => during("3s partition {db-1 client} {*} for 3s")(configure(text, "db-{n}", { acknowledge: "primary" })),
			"no-lost-write",
		],
	],
	"cached-database": [
		[during("3s crash db"), "served"],
		[(text) => during("3s cut app cache for 2s")(configure(text, "cache", { staleLimit: "1s" })), "not-too-old"],
	],
	"queue-with-workers": [
		[
			(text) => during("0s cut worker-1 db")(configure(text, "worker-{n}", { acknowledge: "before" })),
			"no-lost-message",
		],
		[
			(text) => configure(configure(text, "worker-{n}", { idempotent: "off" }), "queue", { visibility: "100ms" }),
			"no-duplicate",
		],
	],
	"sharded-database": [
		[during("3s crash b-*"), "written"],
		[during("3s crash b-*", "3s wipe b-*", "4s restart b-*"), "no-lost-write"],
	],
};

test.each(readyParts)("every check of $title fails when the part is broken", ({ id, checks }) => {
	const cases = breakages[id] ?? [];
	for (const [breakPart, ...expected] of cases)
		expect(failedChecks(breakPart(edit(empty, add(id))))).toEqual(expect.arrayContaining(expected));
	expect(cases.flatMap(([, ...ids]) => ids).sort()).toEqual(checks.map((check) => check.id).sort());
});

test.each([
	["raft-cluster", "raft-1"],
	["failover-pair", "server-1"],
	["web-tier", "web-1"],
	["file-system", "blocks-1"],
	["quorum-store", "store-1"],
	["cdn", "edge-1"],
	["primary-replicas", "db-1"],
	["sharded-database", "b-1"],
])("%s passes its checks although %s crashes", (id, node) => {
	const plan = labPlan("built", {}, edit(empty, add(id), faults(`4s crash ${node}`)));
	for (const seed of seeds) expect(runPlan(plan, seed).failures, `seed ${seed}`).toEqual([]);
});

test.each(["3s cut server-1 server-2", "3s partition {server-1 ann} {server-2 bob database}"])(
	"a new witness keeps a pair from a split brain after %s",
	(line) => {
		const broken = during(line, "5s heal all")(withoutWitness(edit(empty, add("failover-pair"))));
		expect(failedChecks(broken)).toContain("one-active");
		expect(runPlan(labPlan("built", {}, edit(broken, addNode("pair-witness"))), 1).failures).toEqual([]);
	},
);

test("three web servers are the fewest that keep the load under 80%", () => {
	const text = edit(empty, add("web-tier"));
	const resized = (count: number): string => edit(text, { kind: "setCount", path: pathOf(text, "web-{n}"), count });
	expect([1, 2, 3].map((count) => failedChecks(resized(count)).includes("load"))).toEqual([true, true, false]);
});

test("jobs that are added beside a shell get a shell that runs one", () => {
	expectHealthy(edit(empty, addNode("shell"), addNode("jobs")));
});

test("a server that is linked to a balancer joins its list", () => {
	const text = edit(empty, add("web-tier"), { kind: "addPart", part: "server" });
	expectHealthy(
		edit(
			text,
			{ kind: "connect", between: ["balancer", "server-1"] },
			{ kind: "addCheck", expression: "requests http.request to server-1 >= 100" },
		),
	);
});
