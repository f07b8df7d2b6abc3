// Also runs under Wine.
/** The editor's decisions about problems, from real compiler output that has passed the window's contract. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { editorCalls } from "../../../src/contract/editor-calls.ts";
import { findNextSteps, isUnfinished } from "../../../src/lab-editor/advice/next-steps.ts";
import { findOrphan } from "../../../src/lab-editor/advice/orphans.ts";
import { checkEditedLab } from "../../../src/main/programs/editor-check.ts";
import { registry } from "../../../src/os/registry.ts";
import {
	isAboutModule,
	isMissingProgram,
	type PlacedProblem,
} from "../../../src/renderer/features/lab-editor/state/editing-state.ts";
import { editorStrings } from "../../../src/renderer/features/lab-editor/strings.ts";
import { catalogue, outlineOf } from "./editing.ts";

const head = "id: a\ntitle: A\nshows: A.\nduration: 2s\n";

/** The node `a` with the service, linked to a node `b`. */
const labWith = (service: string, rest = ""): string => `${head}nodes:
  - { name: a, services: [{ service: ${service} }] }
  - { name: b, services: [{ service: echo }] }
links:
  - { between: [a, b], latency: 1ms }
${rest}`;

function problemsOf(text: string, folder?: string): readonly PlacedProblem[] {
	const sent = JSON.stringify(checkEditedLab({ text, folder }, registry.values()));
	const { problems } = editorCalls["editor.check"].reply.parse(JSON.parse(sent));
	return problems.map((problem) => ({ ...problem, path: outlineOf(text).pathAt(problem.from) }));
}

function firstProblem(text: string): PlacedProblem {
	const [problem] = problemsOf(text);
	if (problem === undefined) throw new Error(`the lab has no problem:\n${text}`);
	return problem;
}

test.each([
	["no nodes", true, head],
	["a node without links", true, `${head}nodes: [{ name: a }, { name: b }]`],
	[
		"two islands",
		true,
		`${head}nodes: [{ name: "a-{n}", count: 2 }, { name: "b-{n}", count: 2 }]
links: [{ between: [a-1, a-2], latency: 1ms }, { between: [b-1, b-2], latency: 1ms }]`,
	],
	["a client without a target", true, labWith("crowd")],
	["a balancer whose default selects no server", true, labWith("balancer")],
	["a guard without its helper", true, labWith("pair, config: { guard: quorum }")],
	["a pattern of the user that selects no server", false, labWith("balancer, config: { servers: web-* }")],
	["an unknown target", false, labWith("crowd, config: { target: c }")],
])("a lab with %s is unfinished: %s", (_, expected, text) => {
	expect(isUnfinished(outlineOf(text), catalogue, firstProblem(text))).toBe(expected);
});

const checkOf = (expression: string): string => `checks: [{ id: c, expression: "${expression}", shows: C. }]`;

test.each([
	[checkOf("errors of visit == 0"), "check"],
	[checkOf("crashes of gone == 0"), "check"],
	[checkOf("holds tickets.unique"), "check"],
	[checkOf("holds nothing"), undefined],
	["scenario: [1s crash gone]", "scenario"],
	["scenario: [1s crash role:gone]", "scenario"],
	["scenario: [1s to 2s crash one of gone-*]", "scenario"],
	["scenario: [1s crsh a]", undefined],
])("%s is an orphan of the kind %s", (section, kind) => {
	const text = labWith("echo", section);
	expect(findOrphan(outlineOf(text), catalogue, firstProblem(text))?.kind).toBe(kind);
});

test("the warning about a missing path names the node of the step that adds the path", () => {
	const text = labWith("store-load")
		.replace("links:", "  - { name: c, services: [{ service: store }] }\nlinks:")
		.concat("  - { between: [b, c], latency: 1ms }");
	expect(firstProblem(text).cause).toEqual({ code: "receiver-unreachable", node: "a" });
	expect(findNextSteps(outlineOf(text), catalogue)[0]).toMatchObject({ kind: "link", node: "a" });
});

test.each([
	["period: soon", "period", /^Must be a duration .*; got "soon"$/],
	["period: soon", "timeout", /^period must be a duration /],
	["peer: c", "peer", /^Must be the name of a node; got "c"/],
	["peer: b；", "peer", /^Must be the name of a node; got "b；".* \(.+\)$/],
	["period: 0.5", "period", /^Add a unit, for example 0\.5ms\.$/],
	["timeout: 200", "timeout", /^Add a unit, for example 200ms\.$/],
	["colour: red", "colour", /^unknown key "colour"/],
])("the problem of %s is shortened beside the field %s", (setting, key, expected) => {
	const config = setting.startsWith("peer") ? setting : `peer: b, ${setting}`;
	const problem = firstProblem(labWith(`ping, config: { ${config} }`));
	expect(editorStrings.editor.fieldProblem(problem, key)).toMatch(expected);
});

test("the problem bar leaves out the service's name, which the compiler gives once", () => {
	const problem = firstProblem(labWith("ping, config: { peer: c }"));
	expect(problem.message).toMatch(/^invalid options for the service ping: peer must be /);
	expect(editorStrings.editor.problem(problem)).toMatch(/^Line 6: peer must be /);
});

test("a cause that quotes a very long key fits the contract", () => {
	const problem = firstProblem(labWith(`echo, config: { ? ${"k".repeat(5_000)} : 1 }`));
	expect(problem.cause?.code).toBe("setting-invalid");
});

test.each([
	["node.wasm", true],
	["node.js", false],
])("the missing program %s is a module: %s", (entry, isModule) => {
	const problem = firstProblem(labWith(`./${entry}`));
	expect(isMissingProgram(problem, entry)).toBe(true);
	expect(isMissingProgram(problem, "other.js")).toBe(false);
	expect(isAboutModule(problem)).toBe(isModule);
});

test.each([
	["node.wasm", "cannot use node.wasm: its name is Node.wasm", true],
	["main.js", 'cannot import "./node.js": its name is Node.js', false],
])("a refusal replaces the problem that calls a file of %s missing", (entry, message, isModule) => {
	const folder = mkdtempSync(join(tmpdir(), "quorate-causes-"));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	for (const name of ["Node.wasm", "Node.js"]) writeFileSync(join(folder, name), "");
	writeFileSync(join(folder, "main.js"), 'import "./node.js";');
	const problems = problemsOf(labWith(`./${entry}`), folder);
	expect(problems).toMatchObject([{ line: 6, message: expect.stringContaining(message) }]);
	expect(problems.some(isAboutModule)).toBe(isModule);
	expect(problems.some((problem) => isMissingProgram(problem, entry))).toBe(false);
});
