/**
 * Lab files with typos or with characters from word processors and web pages are either normalised or rejected with a
 * suggested fix.
 */
import { describe, expect, test } from "vitest";
import { registry } from "../../../src/os/registry.ts";
import { parseCheck } from "../../../src/shared/check/check-grammar.ts";
import { QuorateError } from "../../../src/shared/errors.ts";
import { compileLab, describeLab, type LabOverrides } from "../../../src/shared/lab/compile.ts";
import { repairLabText } from "../../../src/shared/lab/text-repair.ts";
import { labIds, labPlan, labText, runPlan } from "../../support/runs/lab-run.ts";

const cleanLab = `format: 1
id: shop
title: A shop behind a balancer
shows: Two web servers behind a balancer.
duration: 2s
parameters:
  - { name: loss, title: Lost messages, type: number, min: 0, max: 1, default: 0.1 }
nodes:
  - name: crowd
    role: client
    services:
      - { service: crowd, config: { target: balancer, visitors: 100, ratePerSecond: 20, idempotentRatio: 0.5 } }
  - name: balancer
    services:
      - { service: balancer, config: { servers: web-*, weights: { web-1: 2 } } }
  - name: web-{n}
    count: 2
    role: web
    services:
      - { service: web-server, config: { meanWork: 4ms } }
links:
  - { between: [crowd, balancer], latency: 5ms, jitter: uniform 2ms, loss: "\${loss}" }
  - { between: [balancer, web-*], latency: 1ms, bandwidth: 100Mbit/s }
story:
  - 1s ask crowd "status now"
  - 1500ms cut balancer -> web-2
checks:
  - { id: calm, expression: maxUtilisation of web-* <= 0.8 over 1s, shows: No server is too busy. }
`;

const runDigest = (text: string): string => runPlan(labPlan("shop", {}, text), 1).fingerprint;

function compileError(text: string): string {
	try {
		labPlan("shop", {}, text);
	} catch (error) {
		if (error instanceof QuorateError) return error.message.replaceAll("resources/labs/shop/lab.yaml:", "");
		throw error;
	}
	return "accepted";
}

test.each<[what: string, from: string | RegExp, to: string]>([
	["lines that end in CR LF", /\n/g, "\r\n"],
	["lines that end in CR", /\n/g, "\r"],
	["Unicode line separators", /\n/g, "\u2028"],
	["a byte-order mark", /^/, "\ufeff"],
	["no-break spaces", / /g, "\u00a0"],
	["thin spaces", / /g, "\u2009"],
	["non-breaking hyphens", /-/g, "\u2011"],
	["zero-width characters", /(balancer|crowd|web)/g, "$1\u200b"],
	["soft hyphens", /balancer/g, "balan\u00adcer"],
	["units after a space", /(\d)(ms|s|Mbit\/s)/g, "$1 $2"],
	["units in capitals", /(\d)(ms|s)\b/g, (_: string, digit: string, unit: string) => digit + unit.toUpperCase()],
	["percentages", /0\.(\d)/g, "$10 %"],
	["curly quotes in a command", /"status now"/, "“status now”"],
	["Unicode arrow and comparison signs", /->|<=/g, (sign: string) => (sign === "->" ? "→" : "≤")],
	["tabs after colons", /: /g, ":\t"],
] as [string, RegExp, string][])("a lab with %s gives the same events", (_what, from, to) => {
	const text = cleanLab.replace(from, to);
	expect(text).not.toBe(cleanLab);
	expect(runDigest(text)).toBe(runDigest(cleanLab));
});

/** The plan with its checks parsed, because it stores their expressions as typed. */
function meaningOf(text: string): unknown {
	const plan = labPlan("shop", {}, text);
	return { ...plan, checks: plan.checks.map(({ expression }) => parseCheck(expression, plan)) };
}

const slips: readonly (readonly [what: string, apply: (text: string) => string])[] = [
	["long dashes as list markers", (text) => text.replace(/^( *)- /gm, "$1– ")],
	["bullets as list markers", (text) => text.replace(/^( *)- /gm, "$1• ")],
	["one star as a list marker", (text) => text.replace("- name: crowd", "* name: crowd")],
	["long dashes in names", (text) => text.replace(/web-/g, "web–").replace("->", "–>")],
	["curly quotes around a parameter", (text) => text.replace(/"(\$\{loss\})"/, "“$1”")],
	[
		"curly quotes around words",
		(text) => text.replace("id: shop", "id: ‘shop’").replace("target: balancer", "target: „balancer“"),
	],
	["capitalised keys", (text) => text.replace(/\b[a-z](?=\w*: )|^[a-z]/gm, (letter) => letter.toUpperCase())],
	[
		"capitalised words",
		(text) =>
			text
				.replace("cut", "Cut")
				.replace("number", "Number")
				.replace("maxUtil", "MaxUtil")
				.replace("e: crowd,", "e: Crowd,"),
	],
	["decimal commas", (text) => text.replace(/0\.(\d)/g, "0,$1").replace("1500ms", "1,5s")],
	[
		"decimal commas in durations",
		(text) => text.replace(": 2s", ": 2,0s").replace("latency: 5ms", "latency: 0,005s").replace("m 2ms", "m 2,0 ms"),
	],
	[
		"numbers in quotes",
		(text) =>
			text
				.replace("min: 0,", 'min: "0",')
				.replace("visitors: 100", 'visitors: "100"')
				.replace(/(ount): 2/, '$1: "2"'),
	],
];

test.each(slips)("a lab with %s is read as meant", (_what, apply) => {
	expect(apply(cleanLab)).not.toBe(cleanLab);
	expect(meaningOf(apply(cleanLab))).toEqual(meaningOf(cleanLab));
});

test("any combination of slips is read as meant", () => {
	const expected = meaningOf(cleanLab);
	for (let chosen = 1; chosen < 2 ** slips.length; chosen += 101) {
		const text = slips.reduce(
			(changed, [, apply], index) => ((chosen >> index) & 1 ? apply(changed) : changed),
			cleanLab,
		);
		expect(meaningOf(text), text).toEqual(expected);
	}
});

test("the repair changes no built-in lab", () => {
	for (const lab of labIds) expect(repairLabText(labText(lab))).toBe(labText(lab));
});

test.each([
	["visitors: 100", "visitors: 1 000", { visitors: 1_000 }],
	["visitors: 100", "visitors: 100, timeout: 0,5s, shape: Poisson", { timeout: "0.5s", shape: "poisson" }],
	["visitors: 100", "visitors: 100, paths: { /a: 0,25, /b: 2 }", { paths: { "/a": 0.25, "/b": 2 } }],
])("%s written as %s has the declared type in the plan", (from, to, config) => {
	expect(labPlan("shop", {}, cleanLab.replace(from, to)).nodes[0]?.services[0]?.config).toMatchObject(config);
});

test("a long dash before a number is a minus sign", () => {
	const text = cleanLab.replace("    role: web", "    role: web\n    clock: { offset: –0,5s, drift: –50ppm }");
	expect(labPlan("shop", { story: ["1s clock web–1 –1,5 s"] }, text)).toEqual(
		labPlan("shop", { story: ["1s clock web-1 -1.5s"] }, text.replaceAll("–", "-").replace("0,5", "0.5")),
	);
});

test.each(labIds)("%s has the same plan with CRLF line endings", (lab) => {
	expect(labPlan(lab, {}, labText(lab).replaceAll("\n", "\r\n"))).toEqual(labPlan(lab));
});

test.each([
	["a tab as indentation", "    count", "\tcount", "17:1: tab found; type spaces instead"],
	[
		"an ambiguous comma in a duration",
		"duration: 2s",
		"duration: 2,000ms",
		'5:12: expected a duration with its unit, such as 5ms or 2s; found "2,000ms" ("," between digits; type 2000 for thousands',
	],
	[
		"an ambiguous comma in braces",
		"latency: 5ms",
		"latency: 1,000ms",
		'22:45: "," between digits; type 1000 for thousands, or a point for a fraction',
	],
	["an ambiguous comma in a command", "1500ms cut", "1,500ms cut", "type 1500 for thousands"],
	[
		"a decimal comma in a list",
		"role: client",
		"position: [0,5]",
		"10:17: expected a number from 0 to 1; found 5 (within [ ] a comma separates values; for one number type 0.5)",
	],
	[
		"decimal commas in a point",
		"role: client",
		"position: [0,1, 0,1]",
		"(within [ ] a comma separates values; for one number type 0.1)",
	],
	["a key in both cases", "    count: 2", "    count: 2\n    Count: 3", '18:5: unknown key "Count"'],
	[
		"a long dash in an unknown name",
		"ask crowd",
		"ask crowd–1",
		'25:17: node not found: "crowd-1"; did you mean crowd?',
	],
	["a thousand with a comma", "visitors: 100", "visitors: 1,000", "type 1000 for thousands"],
	[
		"a thousand with a point",
		"visitors: 100",
		"visitors: 1.000",
		'12:65: "1.000" can mean 1 or 1000; write it without a point',
	],
	[
		"a Cyrillic letter in a name",
		"target: balancer",
		"target: b\u0430lancer",
		'12:46: invalid options for the service crowd: target must be the name of another node; got "b\u0430lancer"; did you mean balancer? ("\u0430" is a Cyrillic letter; type a instead)',
	],
	["a full-width colon", "id: shop", "id：shop", '2:3: "：" is a full-width character; type : instead'],
	["no space after a colon", "id: shop", "id:shop", "(type a space after the colon)"],
	["a colon in a text", "title: A", "title: Shop: a", "(put quotes around a text that has a colon and a space in it)"],
	["a Markdown code fence", "format: 1", "```yaml\nformat: 1", "1:1: the YAML cannot be read"],
])("a lab with %s is rejected with its position and a fix", (_what, from, to, message) => {
	expect(cleanLab).toContain(from);
	expect(compileError(cleanLab.replace(from, to))).toContain(message);
});

test("typographic quotes and dashes are allowed in prose", () => {
	const text = cleanLab.replace("title: A shop behind a balancer", "title: “Ann’s shop” – with a balancer…");
	expect(labPlan("shop", {}, text).title).toBe("“Ann’s shop” – with a balancer…");
	const shows = "Two things:\n– “one”, 1,5\n• {two: 0,5}\n";
	const quoted = cleanLab.replace(
		/title: A.*\nshows: .*/,
		`title: “Shop”\nshows: |\n${shows.trim().replace(/^/gm, "  ")}`,
	);
	expect(describeLab(quoted)).toMatchObject({ title: "“Shop”", shows: shows.trim() });
	expect(compileError(text.replace("latency: 5ms", "latency: soon"))).toBe(
		'22:44: expected a duration with its unit, such as 5ms or 2s; found "soon"',
	);
});

test.each([
	["loss", "20%", 0.2],
	["loss", "20 %", 0.2],
	["loss", "0.2", 0.2],
	["loss", "0,2", 0.2],
	["loss", "2,5 %", 0.025],
	["loss", "“0,2”", 0.2],
])("--set %s=%s is parsed as a ratio", (name, text, value) => {
	expect(labPlan("shop", { parameters: { [name]: text } }, cleanLab).parameters[name]).toBe(value);
});

test("a command list can be pasted from a lab file or a document", () => {
	const parseScenario = (...story: string[]) => labPlan("shop", { story }, cleanLab).story;
	const expected = parseScenario("1200ms crash web-1", "1400ms restart web-1");
	expect(parseScenario("  - 1200ms crash web-1", "•\u00a01400 ms restart web-1")).toEqual(expected);
	expect(parseScenario("# two faults\r\n1200ms crash web-1\r\n\r\n1400ms restart web-1\r\n")).toEqual(expected);
});

test("an invalid name in a variant is reported at its position in the variant", () => {
	const variant = `variants:
  - id: astray
    title: Nobody is asked
    breaks: calm
    services: [{ nodes: crowd, service: crowd, config: { target: balancr } }]
`;
	expect(() => labPlan("shop", { variant: "astray" }, cleanLab + variant)).toThrow(
		/:33:66: .*target must be the name of another node; got "balancr"; did you mean balancer\?/,
	);
});

describe("the lab compiler", () => {
	const compileWarnings = (overrides: LabOverrides, text = labText("front-door")): readonly string[] =>
		compileLab({ text, fileName: "lab.yaml", services: registry.values(), overrides }).warnings;

	test("warns when not all visitors can arrive before the run ends", () => {
		expect(compileWarnings({ parameters: { visitors: "1000000" } })).toEqual([
			"crowd: only about 10,000 of 1,000,000 visitors arrive before the run ends (20s); for all of them, set a higher rate or run until 2000s",
		]);
		expect(compileWarnings({ parameters: { visitors: "9000" } })).toEqual([]);
		expect(compileWarnings({ parameters: { visitors: "1000000" }, untilUs: 2_000_000_000 })).toEqual([]);
	});

	test("warns about commands at or after the end, from the lab or the user", () => {
		expect(compileWarnings({ story: ["20s crash web-1", "19s crash web-2"] })).toEqual([
			'"20s crash web-1" has no effect: the run ends at 20s',
		]);
		expect(compileWarnings({ untilUs: 8_000_000 })).toEqual(['"12s restart web-3" has no effect: the run ends at 8s']);
	});

	test("gives no warnings for the built-in labs", () => {
		expect(labIds.flatMap((lab) => compileWarnings({}, labText(lab)))).toEqual([]);
	});
});
