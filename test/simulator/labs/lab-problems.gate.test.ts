// biome-ignore-all lint/suspicious/noTemplateCurlyInString: lab files use this syntax for parameters
/**
 * The compiler with the real services: typed substitution, invariant names, and the positions of errors and warnings.
 */

import { describe, expect, test } from "vitest";
import { compileLabText } from "../../../src/engine/run/recover-overrides.ts";
import { prepareLab } from "../../../src/main/run/options.ts";
import { prepareLessonLab } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { registry, serviceTables } from "../../../src/os/registry.ts";
import { type CompiledLab, compileLab } from "../../../src/shared/lab/compile.ts";
import { type LabProblem, LabProblemsError } from "../../../src/shared/lab/problems.ts";
import { labHeader } from "../../support/runs/lab-text.ts";

const labWith = (service: string, config: string, rest = ""): string => `${labHeader}nodes:
  - name: a-{n}
    count: 2
    services: [{ service: ${service}, config: { ${config} } }]
links: [{ between: [a-1, a-2], latency: 1ms }]
${rest}`;

const compile = (text: string): CompiledLab => compileLab({ text, fileName: "lab.yaml", services: registry.values() });
const configsOf = (text: string) => compile(text).plan.nodes.map(({ services }) => services[0]?.config);

function problemsOf(text: string): readonly LabProblem[] {
	try {
		compile(text);
	} catch (error) {
		if (error instanceof LabProblemsError) return error.problems;
		throw error;
	}
	return [];
}

describe("a substituted value", () => {
	const parameters = `parameters:
  - { name: three, title: Three, type: integer, min: 1, max: 3, default: 3 }
  - { name: size, title: Size, type: choice, choices: ["2", "4"], default: "2" }
  - { name: safe, title: Safe, type: boolean, default: false }
`;

	test("from the node's number is a number where the setting is one", () => {
		expect(configsOf(labWith("pair-customer", 'prefers: "{n}", rounds: "{n}0", think: "{n}s"'))).toEqual([
			{ prefers: 1, rounds: 10, think: "1s" },
			{ prefers: 2, rounds: 20, think: "2s" },
		]);
	});

	test("from a parameter gets the type of its setting", () => {
		const configOf = (service: string, config: string) => configsOf(labWith(service, config, parameters))[0];
		expect(configOf("drives-coordinator", 'copies: "${three}", streams: "${size}", repair: "${safe}"')).toEqual({
			copies: "3",
			streams: 2,
			repair: "off",
		});
		expect(configOf("files-blocks", 'rack: "${three}"')).toEqual({ rack: "3" });
	});

	test("gets the type of a key of the format", () => {
		expect(compile(labWith("echo", "", parameters).replace("count: 2", 'count: "${size}"')).plan.nodes).toHaveLength(2);
	});

	test("is checked against the setting's range", () => {
		expect(problemsOf(labWith("pair-customer", 'prefers: "1{n}"'))[0]?.message).toContain(
			"prefers must be a whole number from 1 to 2; got 11",
		);
	});
});

describe("holds", () => {
	const labHolding = (service: string, name: string) =>
		labWith(service, "", `checks:\n  - { id: c, expression: holds ${name}, shows: It holds. }\n`);

	test("rejects a name that is no invariant, at its position and with a suggestion", () => {
		const message = 'unknown invariant: "store.read"; did you mean store.linearizable?';
		expect(problemsOf(labHolding("store", "store.read"))).toMatchObject([
			{ message, line: 11, column: 32, endColumn: 42, path: ["checks", 0, "expression"] },
		]);
		expect(problemsOf(labHolding("store", "raft.electionSafty"))[0]?.message).toContain(
			"did you mean raft.electionSafety?",
		);
		expect(problemsOf(labHolding("store", "store.linearizable"))).toEqual([]);
	});

	test("names the service of an invariant that the lab does not run", () => {
		expect(problemsOf(labHolding("echo", "tickets.unique"))[0]?.message).toBe(
			"tickets.unique is an invariant of the service ticket-client, which no node runs",
		);
	});

	test("only warns if the check can run without that service", () => {
		const services = [
			{ name: "client", names: ["safe"], configure: () => null },
			{ name: "server", names: ["safe"], invariants: [{ name: "safe" }], configure: () => null },
		];
		expect(compileLab({ text: labHolding("client", "safe"), fileName: "lab.yaml", services }).warnings).toEqual([
			"lab.yaml:11:32: safe is an invariant of the service server, which no node runs",
		]);
	});

	test("does not stop the lab of a saved session from compiling", () => {
		const text = labHolding("store", "store.read");
		expect(compileLabText(serviceTables, text, {}).checks).toHaveLength(1);
		expect(prepareLab({ lab: "small", stored: { text, guide: "" } }, registry).warnings).toEqual([
			expect.stringContaining(":11:32: unknown invariant"),
		]);
	});

	test("does not stop a lab that an assignment carries from compiling", () => {
		const setup = {
			lab: "small-yaml",
			labText: labHolding("store", "store.read"),
			variant: null,
			parameters: {},
			commands: [],
		};
		expect(prepareLessonLab(setup).plan.checks).toHaveLength(1);
	});
});

test("every wrong setting is a problem with its path and its range in the original text", () => {
	const text = `\ufeff${labWith("web-server", "meanWork: soon, Shape: round, colour: red")}`.replaceAll("\n", "\r\n");
	const problems = problemsOf(text);
	expect(problems.map(({ offset, endOffset }) => text.slice(offset, endOffset))).toEqual(["soon", "round", "colour"]);
	expect(problems.map(({ path }) => path.join("."))).toEqual(
		["meanWork", "shape", "colour"].map((key) => `nodes.0.services.0.config.${key}`),
	);
	expect(problems[0]).toMatchObject({ line: 8, column: 59, endLine: 8, endColumn: 63 });
});

test("replicas without a monitor get one warning, except in a design task", () => {
	const lab = (nodes: string): string =>
		`id: db\ntitle: Database\nshows: A test.\nduration: 1s\nregions: [{ name: dc, latency: 1ms }]\nnodes:\n${nodes}`;
	const servers = '  - { name: "db-{n}", count: 3, region: dc, services: [{ service: db-server }] }\n';
	const monitor = "  - { name: monitor, region: dc, services: [{ service: db-monitor }] }\n";
	const design = `design: { budget: 4, given: [db-1], regions: [dc], parts: [{ id: db, title: Server, node: { role: database } }], faults: [{ shows: A crash., commands: [0s crash <machine>] }] }\n`;
	expect(compile(lab(servers)).warnings).toEqual([
		expect.stringContaining("db-1 has replicas, but no node runs db-monitor"),
	]);
	for (const nodes of [servers + monitor, servers.replace("count: 3", "count: 1"), servers + design])
		expect(compile(lab(nodes)).warnings).toEqual([]);
});

test("a design task warns of an ignored setting only if students may change it", () => {
	const warningsWith = (settings: string): readonly string[] => {
		const parts = "parts: [{ id: db, title: Server, node: { role: database } }]";
		const faults = "faults: [{ shows: A crash., commands: [0s crash <machine>] }]";
		const design = `design: { budget: 4, given: [a-1], settings: [${settings}], ${parts}, ${faults} }\n`;
		return compile(labWith("db-server", 'acknowledge: primary, confirmReads: "off"', design)).warnings;
	};
	expect(warningsWith("db-server.acknowledge")).toEqual([]);
	expect(warningsWith("db-server.confirmReads")).toEqual([expect.stringContaining("confirmReads has no effect")]);
});

describe("a duration setting without a unit", () => {
	test("means microseconds, with a warning", () => {
		const { plan, warnings, locatedWarnings } = compile(labWith("ping", "timeout: 200, period: 500000"));
		expect(plan.nodes[0]?.services[0]?.config).toEqual({ timeout: 200, period: 500_000 });
		expect(warnings).toEqual([
			"lab.yaml:8:52: timeout: 200 means 200us; add a unit, for example 200ms",
			expect.stringContaining("period: 500000 means 500ms; add a unit, for example 500ms"),
		]);
		expect(locatedWarnings).toMatchObject([{ line: 8, column: 52, endColumn: 55 }, { line: 8 }]);
		expect(compile(labWith("cache", "ttl: 1s")).warnings).toEqual([]);
	});

	test("is rejected with advice if it is out of range", () => {
		expect(problemsOf(labWith("gossip", "round: 200"))[0]?.message).toMatch(
			/got 200us; add a unit, for example 200ms$/,
		);
	});
});
