/** Building a site whose web servers use backends, a cache and a queue, without typing a node's name. */
import { expect, test } from "vitest";
import { checkLab } from "../../../src/lab-editor/advice/check-lab.ts";
import { findNextSteps } from "../../../src/lab-editor/advice/next-steps.ts";
import { fieldGroups } from "../../../src/lab-editor/forms/fields.ts";
import type { LabEdit } from "../../../src/lab-editor/model.ts";
import { rawAt } from "../../../src/lab-editor/raw-data.ts";
import { registry } from "../../../src/os/registry.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { catalogue, edit, outlineOf, templateText } from "./editing.ts";

const tier = edit(templateText("empty"), { kind: "addReadyPart", part: "web-tier" });
const backend: LabEdit = { kind: "addPart", part: "backend" };
const addNode = (service: string): LabEdit => ({ kind: "addServiceNode", service });
const link = (a: string, b: string): LabEdit => ({ kind: "connect", between: [a, b] });

const warningsOf = (text: string): readonly string[] =>
	checkLab({ text, services: registry.values() }).problems.map(({ message }) => message);

function configPath(text: string, label: string) {
	return [...outlineOf(text).entries.find((entry) => entry.label === label)!.path, "services", 0, "config"];
}
const configOf = (text: string, label: string) => rawAt(outlineOf(text).data, configPath(text, label));
const configure = (text: string, label: string, key: string, value: string | number): string =>
	edit(text, { kind: "set", path: [...configPath(text, label), key], value });

test("web servers call the backend to which they are linked, in either direction of the link", () => {
	for (const joined of [link("web-2", "backend"), link("backend", "web-2")]) {
		const text = edit(tier, backend, joined);
		expect(configOf(text, "web-{n}")).toMatchObject({ calls: "backend" });
		expect(configOf(text, "backend")).toBeUndefined();
		expect(warningsOf(text)).toEqual([]);
	}
});

test("the next step links a backend to a web server, not to the balancer", () => {
	const added = edit(tier, backend);
	const text = edit(added, findNextSteps(outlineOf(added), catalogue)[0]!.edit);
	expect(configOf(text, "web-{n}")).toMatchObject({ calls: "backend" });
	expect(warningsOf(text)).toEqual([]);
});

test("the backend that is in use calls the unused one, even an earlier one", () => {
	const text = edit(tier, backend, backend, link("web-1", "backend-2"), link("backend", "backend-2"));
	expect(configOf(text, "backend-2")).toEqual({ calls: "backend" });
	expect(warningsOf(text)).toEqual([]);
});

test("a link leaves an optional call optional", () => {
	const text = edit(configure(edit(tier, backend), "web-{n}", "optionalCalls", "backend"), link("web-1", "backend"));
	expect(configOf(text, "web-{n}")).not.toHaveProperty("calls");
});

test("a cache and a queue join an existing web tier, and share one database", () => {
	const joined = edit(tier, addNode("cache"), addNode("queue"));
	expect(configOf(joined, "web-{n}")).toMatchObject({ database: "primary", cache: "cache", queue: "queue" });
	expect(warningsOf(joined)).toEqual([expect.stringContaining("only a POST appends a message")]);
	const ordering = configure(joined, "visitors", "idempotentRatio", 0.98);
	const checks = ["cache.freshReads", "queue.noDuplicate"].map(
		(name): LabEdit => ({ kind: "addCheck", expression: `holds ${name}` }),
	);
	const text = edit(ordering, ...checks);
	expect(warningsOf(text)).toEqual([]);
	expect(runPlan(labPlan("built", {}, text), 1).failures).toEqual([]);
});

test("a second cache shares the items with the first", () => {
	expect(configOf(edit(tier, addNode("cache"), addNode("cache")), "web-{n}")).toMatchObject({
		cache: ["cache", "cache2"],
	});
});

test.each([
	["calls", "db", "no service on db answers http.request"],
	["cache", "db", "no service on db answers cache.get"],
	["queue", "cache", "no service on cache answers queue.append"],
	["calls", "balancer", "requests would go round in a cycle: "],
])("%s: %s is reported", (key, value, message) => {
	const text = configure(edit(tier, addNode("cache")), "web-{n}", key, value);
	expect(warningsOf(text)).toContainEqual(expect.stringContaining(message));
});

test("a setting for calls on a server without any is reported", () => {
	expect(warningsOf(configure(tier, "web-{n}", "retries", 3))).toEqual([
		expect.stringContaining("retries has no effect"),
	]);
});

test.each(["cache", "queue", "backend"])("web servers stop using a %s that is deleted", (name) => {
	const site = edit(tier, addNode("cache"), addNode("queue"), backend, link("web-1", "backend"));
	const all = { database: "primary", cache: "cache", queue: "queue", calls: "backend" };
	const kept = Object.entries(all).filter(([, value]) => value !== name);
	expect(configOf(edit(site, { kind: "removeVertex", name }), "web-{n}")).toEqual({
		meanWork: "10ms",
		shape: "constant",
		...Object.fromEntries(kept),
	});
});

test.each([
	{ idempotentRatio: 0.8, isFull: true },
	{ idempotentRatio: 0.9, isFull: false },
])("with $idempotentRatio GETs, the warning of a full queue agrees with the run", ({ idempotentRatio, isFull }) => {
	const text = configure(edit(tier, addNode("queue")), "visitors", "idempotentRatio", idempotentRatio);
	expect(warningsOf(text)).toEqual(isFull ? [expect.stringContaining("queue will fill up: it gets about 34")] : []);
	expect(runPlan(labPlan("built", {}, text), 1).failed).toEqual(isFull ? ["served"] : []);
});

test("the form shows the pool and the breaker first once a server has a dependency", () => {
	const basicKeys = (text: string): readonly string[] => {
		const outline = outlineOf(text);
		const entry = outline.entries.find(({ label }) => label === "web-{n}");
		const fields = fieldGroups(outline, entry, catalogue).flatMap((group) => group.fields);
		return fields.filter(({ isBasic }) => isBasic).map(({ key }) => key);
	};
	expect(basicKeys(tier)).not.toContain("pool");
	expect(basicKeys(edit(tier, addNode("cache")))).toEqual(expect.arrayContaining(["pool", "breaker"]));
});
