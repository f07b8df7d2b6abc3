import { expect, test } from "vitest";
import { applyEdit } from "../../../src/lab-editor/edits/apply-edit.ts";
import { fieldGroups } from "../../../src/lab-editor/forms/fields.ts";
import { entryAt, entryOfPath } from "../../../src/lab-editor/outline.ts";
import { completeAt, completeField } from "../../../src/lab-editor/text/completion.ts";
import { catalogue, edit, outlineOf, templateText } from "./editing.ts";

const lab = templateText("web-service");
const outline = outlineOf(lab);
const groupsOf = (label: string) =>
	fieldGroups(
		outline,
		outline.entries.find((entry) => entry.label === label),
		catalogue,
	);
const fieldOf = (label: string, key: string) =>
	groupsOf(label)
		.flatMap(({ fields }) => fields)
		.find((field) => field.key === key);

test("a position in the text belongs to its entry and its field", () => {
	const offset = lab.indexOf("200ms");
	expect(entryAt(outline, offset)?.label).toBe("balancer");
	expect(outline.pathAt(offset)).toEqual(fieldOf("balancer", "healthPeriod")?.path);
	expect(outline.rangeOf(outline.pathAt(offset))).toEqual({ from: offset, to: offset + 5 });
	expect(entryAt(outline, lab.indexOf("duration"))).toBeUndefined();
});

test("an edit says which entry it added", () => {
	const result = applyEdit(lab, { kind: "addPart", part: "raft" });
	expect(result.isApplied && entryOfPath(outlineOf(result.text), result.added ?? [])?.label).toBe("db-1");
});

test("a lab with unlinked nodes and invalid values is still drawn", () => {
	const { vertices, edges } = outlineOf(
		"nodes:\n  - { name: a, cores: many }\n  - 7\n  - { name: 'b-{n}', count: 2 }\nlinks:\n  - between: [a, [b-1, c]]\n",
	);
	expect(vertices.map(({ name, entry }) => [name, entry.path[1]])).toEqual([
		["a", 0],
		["b-1", 2],
		["b-2", 2],
	]);
	expect(edges.map(({ between }) => between)).toEqual([["a", "b-1"]]);
});

test("forms have the schema's types and help, and values as written", () => {
	expect(groupsOf("web-{n}").map(({ kind }) => kind)).toEqual(["node", "service", "clock", "disk"]);
	expect(fieldOf("web-{n}", "count")).toMatchObject({
		input: `\${servers}`,
		type: { kind: "integer", from: 1, to: 1_024 },
	});
	expect(fieldOf("web-{n}", "sync")).toMatchObject({
		input: "",
		type: { kind: "duration" },
		defaultText: "2ms",
		help: expect.stringContaining("synced"),
	});
	expect(fieldOf("web-{n}", "swing.period")?.path).toEqual(["nodes", 2, "clock", "swing", "period"]);
	const linkKinds = ["latency", "loss", "fifo", "bandwidth", "jitter"].map(
		(key) => fieldOf("crowd – balancer", key)?.type.kind,
	);
	expect(linkKinds).toEqual(["duration", "number", "boolean", "text", "yaml"]);
	expect(fieldOf("servers", "max")).toMatchObject({ input: "20", type: { kind: "integer" } });
});

test("typing a name in its field updates references", () => {
	const text = edit(lab, { kind: "setField", path: ["nodes", 1, "name"], input: "door", type: { kind: "text" } });
	expect(text).toContain("target: door");
});

/** The completions at the `|` of `replacement`. */
function insertsAt(original: string, replacement: string, text = lab): readonly string[] {
	const marked = text.replace(original, () => replacement);
	return completeAt(marked.replace("|", ""), marked.indexOf("|"), catalogue)?.options.map(({ insert }) => insert) ?? [];
}

test.each([
	["duration: 10s", "dur|", ["duration: "]],
	["    role: web\n", "    role: web\n    co|\n", ["cores: "]],
	["    role: web\n", "    ro|le: web\n", ["role"]],
	["    role: web\n", "    role: web\n    clock: { dr|\n", ["drift: "]],
	["  - name: balancer\n", "  - na|\n", ["name: "]],
	["service: web-server", "service: web-s|", ["web-server"]],
	["retries: 2", "health|", ["healthTimeout: ", "healthSuccesses: "]],
	["retries: 2", "algorithm: le|", ["least-connections"]],
	["config: { retries: 0 }", "config: { retries: 0, stic| }", ["sticky: "]],
	["target: balancer", "target: we|", ["web-1", "web-2", "web-3"]],
	["[crowd, balancer]", "[crowd, ba|]", ["balancer"]],
	["[crowd, balancer]", "[cr|", ["crowd"]],
	["retries: 0", "retries: $|", [`"\${servers}"`]],
	["4s crash web-2", "4s cr|", ["crash"]],
	["4s crash web-2", "4s cut crowd b|", ["balancer"]],
	["errors of visit == 0", "thr|", ["throughput"]],
	["errors of visit == 0", "mean of vis|", ["visit"]],
	["errors of visit == 0", "errors of vis|", ["visit"]],
	["errors of visit == 0", "errors of visit at role:c|", ["role:client"]],
	["breaks: served", "breaks: |", ["served"]],
	["duration: 10s", "# dur|", []],
])("in place of %j, %j completes to %j", (original, replacement, expected) => {
	expect(insertsAt(original, replacement).toSorted()).toEqual(expected.toSorted());
});

test("invariants are those of the lab's services", () => {
	expect(insertsAt("store.linearizable", "|", templateText("replicated-store"))).toContain("raft.electionSafety");
	expect(insertsAt("errors of visit == 0", "holds raft|")).toEqual([]);
});

test("a field's completions are whole inputs", () => {
	expect(completeField(outline, { path: ["scenario", 0] }, "4s pause cr", catalogue)).toEqual(["4s pause crowd"]);
});

test("a clock with another kind of error has no default drift that could become a parameter", () => {
	const driftOf = (clock: string) => {
		const clocked = outlineOf(`nodes:\n  - { name: a, clock: ${clock} }\n`);
		const fields = fieldGroups(clocked, clocked.entries[0], catalogue).flatMap((group) => group.fields);
		return fields.find(({ key }) => key === "drift")?.default;
	};
	expect([driftOf("{ offset: 1s }"), driftOf("{ jump: { by: 1s, at: 2s } }")]).toEqual(["0ppm", undefined]);
});

test("a field of the lab format shows the default that its schema declares", () => {
	const outline = outlineOf("nodes: [{ name: a }]");
	const fields = fieldGroups(outline, outline.entries[0], catalogue).flatMap((group) => group.fields);
	expect(fields.find(({ key }) => key === "capacity")).toMatchObject({
		help: "Size of each drive. Default: 64MiB.",
		defaultText: "64MiB",
	});
});
