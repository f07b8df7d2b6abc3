/** Each way of running a program that `quorate test` recommends must work, so these tests follow the advice. */
import { mkdirSync, writeFileSync } from "node:fs";
import { afterAll, describe, expect, test } from "vitest";
import { processAdvice, seemsToFitSandbox } from "../../../src/main/maelstrom/run-advice.ts";
import { parseLastJson, runCli } from "../../support/hosts/command-line.ts";
import { buildGoProgram, goSkipReason } from "../../support/programs/go.ts";
import { echoModule } from "../../support/programs/wasm-echo.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
mkdirSync(folder.file("node_modules/helper"), { recursive: true });
writeFileSync(folder.file("node_modules/helper/index.js"), "");

const echoServer = `require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
	const { src, dest, body } = JSON.parse(line);
	console.log(JSON.stringify({ src: dest, dest: src, body: { ...body, type: body.type + "_ok", in_reply_to: body.msg_id } }));
});`;

function writeProgram(source: string): string {
	const file = folder.file("echo.cjs");
	writeFileSync(file, source);
	return file;
}

async function testEcho(...program: readonly string[]): Promise<{ status: string; hint: string | null }> {
	const options = ["-w", "echo", "--node-count", "1", "--time-limit", "0.2", "--json"];
	return parseLastJson(await runCli(["test", ...program, ...options]));
}

const needsOfNode = [
	'require("helper");',
	'require("node:net");',
	'require("fs").existsSync(".");',
	'require("crypto").createHash("md5");',
	"new Intl.NumberFormat();",
];

describe("a program that needs more of Node than the sandbox has", () => {
	test.each(needsOfNode)("%s is sent to --bin, and never back", async (need) => {
		const file = writeProgram(`${need}\n${echoServer}`);
		expect(await testEcho(file)).toMatchObject({ status: "failed", hint: expect.stringContaining("--bin node ") });
		expect(seemsToFitSandbox(file)).toBe(false);
	});

	test("passes with the recommended command", async () => {
		const file = writeProgram([...needsOfNode, echoServer].join("\n"));
		expect((await testEcho(file)).hint).toContain(`--bin node ${file}`);
		expect(await testEcho("--bin", "node", file)).toMatchObject({ status: "passed" });
	});
});

test.each([
	["an error of its own", `misspelt();\n${echoServer}`],
	["Quorate's API, which a process lacks", 'require("node:net"); module.exports = { default() {} };'],
])("--bin is not recommended to a program with %s", async (_, source) => {
	expect(await testEcho(writeProgram(source))).toMatchObject({ status: "failed", hint: null });
});

test("a program for Deno is sent to Deno", () => {
	const files = new Map([["main.ts", "for await (const chunk of Deno.stdin.readable);"]]);
	const errors = [{ node: "n0", atUs: 0, error: "main.ts:1: ReferenceError: 'Deno' is not defined", log: [] }];
	const program = { file: "main.ts", files, isGo: false, commandWith: (words: readonly string[]) => words.join(" ") };
	const advice = processAdvice(program, { obstacle: null, errors });
	expect(advice).toContain("--bin deno run main.ts");
});

test("a program to which the sandbox is recommended passes there", async () => {
	const file = writeProgram(echoServer);
	expect(seemsToFitSandbox(file)).toBe(true);
	expect(await testEcho(file)).toMatchObject({ status: "passed" });
});

test("--bin is not recommended to a module with an error of its own", async () => {
	writeFileSync(folder.file("aborts.wasm"), echoModule({ beforeReply: "unreachable" }));
	expect(await testEcho(folder.file("aborts.wasm"))).toMatchObject({ status: "failed", hint: null });
});

describe.skipIf(goSkipReason !== null)("a Go program", () => {
	/** An echo server that runs `start` at its start, and `beforeReply` in each handler. */
	const goEcho = ({
		imports,
		start = "",
		beforeReply = "",
	}: {
		imports: string;
		start?: string;
		beforeReply?: string;
	}) =>
		`package main
import (${imports})
func main() {
	node := NewNode()
	${start}
	node.Handle("echo", func(request Message) Body {
		${beforeReply}
		var body Body
		request.Decode(&body)
		return Body{"echo": body["echo"]}
	})
	node.Run()
}`;

	test.each([
		[
			"select with a default",
			{
				imports: '"time"',
				beforeReply:
					"for c, isDone := time.After(1e6), false; !isDone; { select { case <-c: isDone = true; default: } }",
			},
		],
		["signal", { imports: '"os"; "os/signal"', start: "signal.Notify(make(chan os.Signal, 1), os.Interrupt)" }],
		// It does not crash, and never shows the error.
		["file", { imports: '"os"', beforeReply: 'if _, err := os.ReadDir("."); err != nil { return Body{"echo": "" } }' }],
	])("with a %s fails with a hint, and passes with the recommended command", async (obstacle, parts) => {
		const main = goEcho(parts);
		const { status, hint } = await testEcho(buildGoProgram(folder.file("go"), { main }));
		expect([status, hint]).toEqual(["failed", expect.stringContaining(obstacle)]);
		const [, options = ""] = /go build -o node-native \. && .* test --bin \.\/node-native (.*)$/.exec(hint ?? "") ?? [];
		expect(options).toBe("--workload echo --node-count 1 --time-limit 0.2");
		const native = buildGoProgram(folder.file("go"), { main, isNative: true });
		expect(await runCli(["test", "--bin", native, ...options.split(" ")])).toMatchObject({ code: 0 });
	});

	test("that needs files is not sent to --bin in an exercise", async () => {
		const main = goEcho({ imports: '"os"', start: 'if _, err := os.ReadDir("."); err != nil { panic(err) }' });
		const module = buildGoProgram(folder.file("go"), { main });
		const exercise = ["--exercise", "exercise-broadcast", "--seeds", "1", "--library", folder.file("library")];
		const { out } = await runCli(["test", module, ...exercise]);
		expect(out).toContain("no files or sockets");
		expect(out).not.toContain("--bin");
	});
});
