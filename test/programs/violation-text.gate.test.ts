/** The reason of a failed test agrees with the messages below it, and with the program's language. */

import { describe, expect, test } from "vitest";
import { testInline } from "../../src/engine/program-test/inline-test.ts";
import { compile } from "../../src/engine/run/lab-text.ts";
import { engineContext } from "../../src/main/run/engine-context.ts";
import { registry } from "../../src/os/registry.ts";
import { valueText } from "../../src/shared/failure-text/body-text.ts";
import { attachFiles } from "../../src/shared/program/attached-files.ts";
import { nameErrorSubject } from "../../src/shared/program/error-subject.ts";
import { followedRun } from "../support/runs/followed-run.ts";
import { labPlan } from "../support/runs/lab-run.ts";
import { type ExerciseName, exerciseLab } from "./exercises/exercise-cases.ts";

const script = (body: string): string => `export default (node) => { ${body} };`;
const python = (type: string, statement: string): string =>
	`def main(node):\n\t@node.on("${type}")\n\tdef handle(body):\n\t\t${statement}\n`;

function workloadFailure(workload: string, check: string, source: string) {
	const file = source.includes("def main") ? "server.py" : "server.js";
	const lab = `format: 1
id: workload
title: A workload
shows: A client tests a program.
duration: 3s
nodes:
  - { name: "n{n}", count: 2, role: server, services: [{ service: ./${file} }] }
  - name: c1
    services:
      - service: maelstrom-client
        config: { workload: ${workload}, rate: 20, timeLimit: 500ms, recovery: 500ms, timeout: 100ms }
links:
  - { between: [c1, n*], latency: 1ms }
  - { between: [n1, n2], latency: 1ms }
checks:
  - { id: failing, expression: holds maelstrom.${check}, shows: It holds. }
`;
	return followedRun(labPlan("workload", {}, attachFiles(lab, new Map([[file, source]]))), 1).failures[0]!;
}

describe("a reply after the limit is called late", () => {
	const slow = (types: string, sleep: string): string =>
		script(
			`for (const type of "${types}".split(" ")) node.on(type, async () => { await node.sleep("${sleep}"); return {}; });`,
		);

	test("in a workload, with the delay and the limit", () => {
		const { observed, reason, lines } = workloadFailure("echo", "progress", slow("echo", "130ms"));
		expect(observed).toMatch(/ got no reply$/);
		expect(reason).toBe(observed.replace("no reply", "its reply 32 ms too late (the limit is 100 ms)"));
		expect(lines[0]).toMatch(/: echo_ok after 132 ms, too late \(c1 waited only 100 ms\)$/);
	});

	test.each<[ExerciseName, string, string, RegExp]>([
		["lamport-clocks", "local send", "900ms", /request \w+ to n\d got its reply \d+ ms too late/],
		["leader-election", "status", "900ms", /the question to n\d got its reply \d+ ms too late/],
		["register", "write read", "1200ms", /the \w+ request .* got its reply 2\d\d ms too late \(the limit is 1 s\)/],
		["broadcast", "broadcast read", "1200ms", /the read request .* got its reply 1.01 s too late/],
		["at-most-once", "pay", "400ms", /the last try still got its reply \d+ ms too late/],
	])("in the exercise %s", (name, type, sleep, expected) => {
		const { plan } = compile(exerciseLab(name, slow(type, sleep)), registry, {});
		expect(followedRun(plan, 1).failures.map(({ reason }) => reason)).toContainEqual(expect.stringMatching(expected));
	});

	test("in the verdict that marking keeps", () => {
		const { explanation } = testInline(engineContext, exerciseLab("load-balancer", slow("request", "1s")), {
			seeds: 1,
		});
		expect(explanation).toMatch(/ got its reply \d+ ms too late \(the limit is 1 s\), although web-\d was running/);
	});

	test("but a reply that never comes is not", () => {
		const { reason } = workloadFailure("echo", "progress", slow("echo", "1min"));
		expect(reason).toMatch(/ got no reply$/);
	});
});

test("a node that was sent a value is not said to have never got it", () => {
	const program = (share: string): string =>
		script(`const seen = [];
			node.on("topology", () => ({}));
			node.on("share", () => {});
			node.on("read", () => ({ messages: seen }));
			node.on("broadcast", ({ message }) => { seen.push(message); ${share}; return {}; });`);
	const sharing = program('node.send(node.id === "n1" ? "n2" : "n1", "share", { message })');
	expect(workloadFailure("broadcast", "consistent", sharing).reason).toMatch(/^n\d did not return \d+, which/);
	expect(workloadFailure("broadcast", "consistent", program("")).reason).toMatch(/^n\d never got \d+, which/);
});

test("a reply that the judge has cut is shown up to its wrong field", () => {
	const program = script('node.on("echo", () => ({ a: "a".repeat(200), ecko: 1 }));');
	const { observed, reason } = workloadFailure("echo", "validReplies", program);
	expect(observed).not.toContain("ecko");
	expect(reason).toMatch(/got the reply \{"type":"echo_ok","a":"a+","ecko":1\}, but it must have the field "echo"$/);
});

test("two long bodies are shown apart, each with the place where they differ", () => {
	const program = script(`node.on("note", () => {});
		node.on("echo", () => {
			for (const odd of [777, 888])
				node.send(node.id === "n1" ? "n2" : "n1", "note", {
					text: "t".repeat(70),
					list: Array.from({ length: 60 }, (_, index) => (index === 30 ? odd : 100 + index)),
				});
			return { echo: 1 };
		});`);
	const { lines } = workloadFailure("echo", "consistent", program);
	expect(lines.slice(1).map((line) => /list: (.*) \}/.exec(line)?.[1])).toEqual([
		"[100, 101, 102, …, 129, 777, 131, 132, …]",
		"[100, 101, 102, …, 129, 888, 131, 132, …]",
	]);
});

describe("the report on a Python program", () => {
	test("has Python's constants, but keeps the program's strings", () => {
		const program = python("echo", 'return {"echo": [None, True, "\\"null", {"false": False}]}');
		const { reason, lines } = workloadFailure("echo", "consistent", program);
		expect(reason).toContain('returned [None,True,"\\"null",{"false":False}]');
		expect(lines[0]).toContain('{ echo: [None, True, "\\"null", { false: False }] }');
	});

	test("has Python's constants in the message that an error was handling", () => {
		const error = (path: string, body: string): string =>
			`${path}:3: KeyError: 'null'\nwhile handling true from c1: ${body}`;
		const body = '{"a":null,"null":[true,false],"b":"is true';
		expect(nameErrorSubject(error("a.py", body), {})).toBe(error("a.py", '{"a":None,"null":[True,False],"b":"is true'));
		expect(nameErrorSubject(error("a.js", body), {})).toBe(error("a.js", body));
	});

	test("keeps the text of the program's error", () => {
		const program = python("echo", 'raise node.error(11, "not true (null), got no reply")');
		expect(workloadFailure("echo", "progress", program).reason).toMatch(/\(not true \(null\), got no reply\)$/);
	});
});

test("two long runs of digits are not cut at their difference", () => {
	const values = ["3", "4"].map((digit) => `${"1".repeat(60)}${digit}${"1".repeat(60)}`);
	expect(values.map((value) => /[34]/.exec(valueText(value, values, String))?.[0])).toEqual(["3", "4"]);
});
