// Also runs under Wine.
/** What a pass says that it did not test. Nothing runs here. */
import { writeFileSync } from "node:fs";
import { Command } from "commander";
import { afterAll, expect, test } from "vitest";
import type { RunStatistics } from "../../../src/engine/search/run-summary.ts";
import { addTestOptions, type TestFlags } from "../../../src/main/cli/test/test-flags.ts";
import { prepareTest, resolveRequest, type Test } from "../../../src/main/cli/test/test-subject.ts";
import { moduleVersion } from "../../support/programs/module-lab.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
const script = folder.file("node.js");
const goModule = folder.file("go.wasm");
const otherModule = folder.file("other.wasm");
writeFileSync(script, "export default function () {}");
writeFileSync(goModule, moduleVersion(1, Buffer.from("runtime.goexit")));
writeFileSync(otherModule, moduleVersion(1));

function prepare(args: readonly string[]): Test {
	const command = addTestOptions(new Command().argument("[file...]").exitOverride()).parse(args, { from: "user" });
	return prepareTest(resolveRequest({ args: command.args, flags: command.opts<TestFlags>() }));
}

function commandsOf(program: readonly string[], line: string, serverMessages = 1): readonly string[] {
	const statistics = { messages: { all: 9, servers: serverMessages } } as RunStatistics;
	const gaps = prepare([...program, ...line.split(" ")]).gapsOf?.(statistics) ?? [];
	return gaps.map(({ command }) => command);
}

/** The test that an offered command would run. */
function prepareOffered(command = ""): Test {
	const words = (command.match(/"[^"]*"|\S+/g) ?? []).map((word) => word.replaceAll('"', ""));
	return prepare(words.slice(words.indexOf("test") + 1));
}

test("a constant latency leads to the same test with a varying one, and more clients", () => {
	const line = "-w kafka --node-count 2 --concurrency 2n --rate 1000 --nemesis partition";
	const given = prepare([script, ...line.split(" ")]).options;
	const commands = commandsOf([script], line);
	expect(commands).toHaveLength(1);
	expect(prepareOffered(commands[0]).options).toEqual({
		...given,
		...{ clientCount: 8, latencyUs: 5_000, latencyDistribution: "exponential" },
	});
	expect(prepareOffered(commandsOf([script], "-w broadcast --latency 100")[0]).options?.latencyUs).toBe(100_000);
});

test("the offered command keeps a process's arguments, and stays within the limit of clients", () => {
	const [command] = commandsOf(["--bin", "server"], "-w g-set --concurrency 400 -- --quiet");
	expect(command).toMatch(/ test --bin server .* -- --quiet$/);
	expect(prepareOffered(command).options?.clientCount).toBe(500);
});

test("nothing is offered if messages can overtake each other, or if the nodes send none", () => {
	expect(commandsOf([script], "-w g-set --latency 1 --latency-dist uniform")).toEqual([]);
	expect(commandsOf([script], "-w unique-ids", 0)).toEqual([]);
	expect(commandsOf([script], "-w g-set --latency-dist uniform")).toHaveLength(1);
});

test("only a Go module with state leads to real processes with the race detector", () => {
	const line = "-w kafka --node-count 1 --rate 1000";
	const [command, ...others] = commandsOf([goModule], line, 0);
	expect(others).toEqual([]);
	expect(command).toMatch(/^go build -race -o (\S+) \. && GORACE=halt_on_error=1 .* test --bin \.\/\1 /);
	expect(prepareOffered(command).options).toEqual(prepare([goModule, ...line.split(" ")]).options);
	expect(commandsOf([otherModule], line, 0)).toEqual([]);
	expect(commandsOf([goModule], "-w echo", 0)).toEqual([]);
});
