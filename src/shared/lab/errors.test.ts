// biome-ignore-all lint/suspicious/noTemplateCurlyInString: lab files use this syntax for parameters
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
	basicLab,
	compile,
	compileError,
	labHeader,
	labWithParameters,
	problems,
} from "../../../test/support/runs/lab-text.ts";
import { QuorateError } from "../errors.ts";

describe("problems are reported with line and column", () => {
	test("all at once, in file order", () => {
		const messages = problems(`id: Small
title: Small
shows: A little.
duration: 10
nodes:
  - name: crowd
    services: [{ service: crwd }]
    clock: { drift: -1000000ppm }
  - { name: web-1, services: [{ service: web-server, config: { port: high } }], disks: 1 }
  - { name: crowd }
links:
  - { between: [crowd, web-9], latency: 0ms, loss: 1.5 }
story: [6s crash, soon]
checks:
  - { id: a, expression: maxUtilisation <= 0.8, shows: x }
variants:
  - { id: v, title: V, breaks: b }
extra: 1
`);
		expect(messages).toEqual([
			'lab.yaml:1:5: expected an id of lower-case letters, digits and hyphens, such as front-door; found "Small"',
			"lab.yaml:4:11: expected a duration with its unit, such as 5ms or 2s; found 10",
			'lab.yaml:8:21: expected a drift above -1000000ppm, at which a clock stops, and at most 1000000ppm; found "-1000000ppm"',
			'lab.yaml:9:81: unknown key "disks"; did you mean disk?',
			'lab.yaml:12:41: expected at least 1us and at most 1d; found "0ms"',
			"lab.yaml:12:52: expected a ratio from 0 to 1 (0% to 100%); found 1.5",
			"lab.yaml:17:32: unknown check id: b; there is a",
			'lab.yaml:18:1: unknown key "extra"; expected format, id, version, title, shows, topic, place, duration, exploreRaces, parameters, regions, switches, nodes, links, scenario, story, checks, variants, search, freePlay and 4 more',
		]);
	});

	test.each([
		[
			"an unknown service",
			basicLab.replace("service: crowd", "service: crwod"),
			'8:27: unknown service: "crwod"; did you mean crowd?',
		],
		[
			"invalid service options",
			basicLab.replace("port: 80", "port: high"),
			'11:47: invalid options for the service web-server: port must be a number; got "high"',
		],
		["a name used twice", `${basicLab}switches:\n  - name: web-2\n`, "16:11: duplicate name: web-2"],
		[
			"a link to an unknown name",
			basicLab.replace("[crowd, web-*]", "[crwod, web-*]"),
			'13:15: unknown name "crwod"; did you mean crowd?',
		],
		["a glob without matches", basicLab.replace("web-*", "db-*"), '13:22: unknown name "db-*"'],
		[
			"a link to itself",
			`${basicLab}  - { between: [crowd, crowd], latency: 1ms }\n`,
			"15:16: a link needs two different ends",
		],
		[
			"two links between a pair",
			`${basicLab}  - { between: [web-3, crowd], latency: 1ms }\n`,
			"15:5: duplicate link between web-3 and crowd",
		],
		[
			"a node without links",
			basicLab.replace("web-*]", "[web-1, web-2]]"),
			"9:11: web-3 has no links, so no node can reach it",
		],
		[
			"a disconnected graph",
			`${basicLab}  - { between: [x, y], latency: 1ms }\nswitches: [{ name: y }]\n`.replace(
				"nodes:",
				"nodes:\n  - name: x",
			),
			"7:11: crowd cannot be reached from x",
		],
		["zero latency", basicLab.replace("5ms", "0us"), "14:14: expected at least 1us"],
		["no latency", basicLab.replace("    latency: 5ms\n", "    loss: 0\n"), '13:5: "latency" is missing'],
		[
			"an invalid scenario line",
			`${basicLab}story:\n  - 6s crash wbe-3\n`,
			'16:14: node not found: "wbe-3"; did you mean web-3?',
		],
		["a bad line in quotes", `${basicLab}story: ["6s crash wbe-3"]\n`, '15:19: node not found: "wbe-3"'],
		[
			"a bad check",
			`${basicLab}checks:\n  - id: a\n    shows: A.\n    expression: maxUtilisation off web-* <= 1\n`,
			"18:32: expected a comparison",
		],
		[
			"a duplicate check id",
			`${basicLab}checks:\n  - { id: a, expression: crashes == 0, shows: A. }\n  - { id: a, expression: crashes == 0, shows: A. }\n`,
			"17:11: duplicate check id: a",
		],
		["a group without count", basicLab.replace("    count: 3\n", ""), "9:11: {n} needs a count"],
		[
			"a count without group",
			basicLab.replace("web-{n}\n", "web\n"),
			'9:11: expected {n} in the name of a group, such as web-{n}; found "web"',
		],
		["too many nodes", basicLab.replace("count: 3", "count: 1024"), "9:5: a cluster has at most 1024 nodes"],
		[
			"a count above the limit",
			basicLab.replace("count: 3", "count: 5000"),
			"10:12: expected a whole number from 1 to 1024; found 5000",
		],
		["an unknown region", basicLab.replace("role: client", "region: east"), "7:13: unknown region: east"],
		["latency without a region", basicLab.replace("role: client", "latency: 5ms"), "7:14: latency needs a region"],
		[
			"a clock with two error models",
			basicLab.replace("role: client", "clock: { drift: 1ppm, jump: { by: 1s, at: 1s } }"),
			"7:12: a clock can have only one kind of error; found drift and jump",
		],
		[
			"fifo and reorder",
			`${basicLab}    fifo: true\n    reorder: { ratio: 1%, by: 1ms }\n`,
			"15:11: a link cannot have both fifo and reorder",
		],
		[
			"quantiles out of order",
			`${basicLab}    jitter: { empirical: [5ms, 1ms] }\n`,
			"15:13: expected the quantiles of an empirical jitter in ascending order",
		],
		["an unknown jitter model", `${basicLab}    jitter: gamma 2ms\n`, "15:13: expected a jitter such as uniform 2ms"],
		["an unknown parameter", basicLab.replace("5ms", "${latncy}"), '14:14: unknown parameter: "latncy"'],
		[
			"a default out of range",
			`${basicLab}parameters:\n  - { name: a, title: A, type: integer, min: 1, max: 5, default: 9 }\n`,
			"16:66: expected a whole number from 1 to 5; found 9",
		],
		[
			"an unknown parameter type",
			`${basicLab}parameters:\n  - { name: a, title: A, type: int, default: 9 }\n`,
			"16:32: expected a parameter of type integer",
		],
		[
			"a variant's value out of range",
			labWithParameters.replace("servers: 4", "servers: 9"),
			"28:68: expected a whole number from 1 to 5 for servers; found 9",
		],
		[
			"a variant's unknown parameter",
			labWithParameters.replace("servers: 4", "severs: 4"),
			"28:59: unknown parameter: severs; did you mean servers?",
		],
		["a newer format", `format: 2\n${basicLab}`, "1:9: this version of Quorate reads lab formats up to 1; found 2"],
		["no nodes", `${labHeader}nodes: []\n`, '"nodes" is missing; expected at least one node'],
		["a list where a map belongs", `${labHeader}nodes: [5]\n`, "5:9: expected a map of keys and values; found 5"],
		["a map where a list belongs", `${labHeader}nodes: { a: 1 }\n`, "5:8: expected a list; found a map"],
		["no map at all", "hello\n", "1:1: expected a map that begins with id, title and shows"],
		["an empty file", "", "1:1: the file is empty"],
	])("%s", (_label, text, expected) => {
		expect(problems(text).join("\n")).toContain(expected);
	});

	test("an invalid parameter is reported once, not at every use", () => {
		const messages = problems(
			labWithParameters.replace("title: Servers, type: integer", "title: Servers, type: whole"),
		);
		expect(messages).toEqual([
			expect.stringContaining(
				'expected a parameter of type integer, number, choice, duration or boolean; found "whole"',
			),
		]);
	});

	test("a variant's overrides that match nothing are reported when it is selected", () => {
		const wrongService = labWithParameters.replace(
			"nodes: web-2, service: web-server",
			"nodes: web-9, service: web-server",
		);
		expect(compileError(wrongService, { variant: "broken" }).message).toContain(
			"no node that matches web-9 has the service web-server",
		);
		const wrongLink = labWithParameters.replace("between: [web-2, crowd]", "between: [web-2, web-1]");
		expect(compileError(wrongLink, { variant: "broken" }).message).toContain(
			"there is no link between web-2 and web-1",
		);
		const wrongOptions = labWithParameters.replace("port: null", "port: high");
		expect(compileError(wrongOptions, { variant: "broken" }).message).toMatch(
			/32:61: invalid options for the service web-server/,
		);
	});

	test("at most fifty problems are listed, and the rest are counted", () => {
		const messages = problems(`${labHeader}nodes:\n${"  - { nam: x }\n".repeat(60)}`);
		expect(messages).toHaveLength(51);
		expect(messages.at(-1)).toBe("and 70 more");
	});

	test("a problem of a node group is reported once", () => {
		expect(problems(basicLab.replace("service: web-server", "service: web-sever"))).toHaveLength(1);
	});
});

describe("a hostile file", () => {
	test.each([
		["too long", "#".repeat(1_048_577), "longer than 1048576 characters"],
		["flow nesting", "[".repeat(500_000), "1:33: values are nested deeper than 32 levels"],
		["block nesting", "- ".repeat(400_000), "nested deeper than 32 levels"],
		["key nesting", "? ".repeat(400_000), "nested deeper than 32 levels"],
		[
			"indentation nesting",
			Array.from({ length: 400 }, (_, i) => `${" ".repeat(i)}a:`).join("\n"),
			"nested deeper than 32 levels",
		],
		["an alias", "a: &x 1\nb: *x\n", "aliases (*) are not supported"],
		[
			"an alias bomb",
			`a: &a [x]\n${Array.from({ length: 30 }, (_, i) => `b${i}: &b${i} [*a, *a]`).join("\n")}`,
			"anchors (&) are not supported",
		],
		["a tag", "a: !!binary aGVsbG8=\n", "tags (tag:yaml.org,2002:binary) are not supported"],
		["a custom tag", "a: !danger x\n", "tags (!danger) are not supported"],
		["a prototype", `${labHeader}__proto__: { polluted: true }\n`, "5:1: __proto__ cannot be a key"],
		["a key twice", `${labHeader}title: Other\n`, '5:1: duplicate key "title"'],
		["a key that is a list", "[a]: 1\n", "expected a word as key"],
		["a key that is a number", "1: 1\n", "expected a word as key"],
		["NaN", `${labHeader}version: .nan\n`, "expected a text, a finite number, true or false"],
		["infinity", `${labHeader}version: -.inf\n`, "expected a text, a finite number, true or false"],
		["two documents", "a: 1\n---\nb: 2\n", "multiple documents"],
		[
			"unquoted braces in a flow map",
			"nodes:\n  - { name: web-{n} }\n",
			"put quotes around a text that has braces in it",
		],
		["broken YAML", "a: [1, 2\nb: }", "the YAML cannot be read"],
		["too many brackets", "[]".repeat(500_000), "more than 200000 tokens"],
		["too many values", `a: [${"1,".repeat(50_100)}]`, "more than 50000 values"],
	])("%s is rejected", (_label, text, expected) => {
		expect(problems(text).join("\n")).toContain(expected);
		expect((Object.prototype as { polluted?: boolean }).polluted).toBeUndefined();
	});

	test("any mutation of a valid file yields a plan or a list of problems", async () => {
		const edits = fc.array(
			fc.record({
				at: fc.nat(labWithParameters.length - 1),
				length: fc.nat(12),
				text: fc.oneof(
					fc.string({ maxLength: 6 }),
					fc.constantFrom("\n", ": ", "- ", "{", "]", "${", "&a", "*", "null", "~", "1e999"),
				),
			}),
			{ minLength: 1, maxLength: 4 },
		);
		await fc.assert(
			fc.property(edits, fc.constantFrom(undefined, "many", "broken", "silent"), (mutations, variant) => {
				let text = labWithParameters;
				for (const { at, length, text: added } of mutations) text = text.slice(0, at) + added + text.slice(at + length);
				try {
					expect(compile(text, { variant })).toEqual(compile(text, { variant }));
				} catch (error) {
					if (!(error instanceof QuorateError)) throw error;
					expect(["lab-invalid", "usage"]).toContain(error.code);
					expect(error.message).toMatch(error.code === "usage" ? /variant/ : /^lab\.yaml:[1-9]\d*:[1-9]\d*: /);
				}
			}),
			{ seed: 20_260_104, numRuns: 120 },
		);
	});
});
