import { writeFileSync } from "node:fs";
import { afterAll, describe, expect, test } from "vitest";
import { quorate } from "../../support/hosts/cli-process.ts";
import { parseLastJson, type RunJson, runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

const validLab = `format: 1
id: mine
title: Mine
shows: Two nodes.
duration: 1s
nodes:
  - name: a
    services:
      - service: ping
        config: { peer: b, period: 100ms, timeout: 50ms }
  - name: b
    services: [{ service: echo }]
links:
  - between: [a, b]
    latency: 1ms
`;

function writeLab(name: string, text: string): string {
	const path = folder.file(name);
	writeFileSync(path, text);
	return path;
}

/** Expects exit code 2, empty stdout, and a message without a stack trace on stderr. */
async function expectRejected(args: readonly string[], message: RegExp): Promise<void> {
	const { code, out, err } = await runCli(args);
	expect({ code, out }).toEqual({ code: 2, out: "" });
	expect(err).toMatch(message);
	expect(err).not.toMatch(/\n\s+at .*:\d+:\d+/);
}

describe("invalid arguments exit with code 2", () => {
	test.each<readonly [readonly string[], RegExp]>([
		[["run", "front-dor"], /Lab not found: "front-dor"; did you mean front-door\?/],
		[["run"], /No lab given/],
		[["rum", "ping"], /unknown command 'rum'/],
		[["run", "ping", "--sed", "1"], /unknown option '--sed'[\s\S]*--seed/],
		[["run", "ping", "extra"], /too many arguments/],
		[["run", "ping", "--seed", "-1"], /"-1" is not a seed/],
		[["run", "ping", "--seed", "1.5"], /"1.5" is not a seed/],
		[["run", "ping", "--until", "10"], /"10" is not a duration/],
		[["run", "ping", "--until", "0s"], /--until must be a duration above zero/],
		[["run", "ping", "--executor", "fast"], /--executor must be one of threads, inline; found "fast"/],
		[["run", "ping", "--speed", "0x"], /"0x" is not a speed/],
		[["run", "ping", "--speed", "1000x"], /"1000x" is not a speed/],
		[["run", "ping", "--detail", "some", "--save", "x.quorate"], /--detail must be one of full, messages, summary/],
		[["run", "ping", "--set", "latency"], /Invalid --set "latency"/],
		[["run", "ping", "--set", "latencie=1ms"], /unknown parameter: latencie; did you mean latency\?/],
		[["run", "ping", "--set", "loss=2"], /expected a number from 0 to 1/],
		[["run", "ping", "--variant", "lossi"], /unknown variant: lossi; did you mean lossy\?/],
		[["run", "ping", "--at", "3s crash server-2"], /node not found: "server-2"; did you mean server-1\?/],
		[["run", "ping", "--at", "3s explode server-1"], /"3s explode server-1"/],
		[["run", "ping", "--at", "crash server-1"], /a time such as 6s/],
		[["run", "ping", "--at", "3s drift server-1 -1000000ppm"], /more than -1000000ppm/],
		[["run", "ping", "--at", "3s halt server-1 incarnation 1 step 4 hung"], /expected a command/],
		[["run", "ping", "--ring-bytes", "1000"], /--ring-bytes must be a/],
		[["run", "ping", "--from", "3s"], /--from and --branch need --fork/],
		[["run", "./nowhere.yaml"], /File not found: \.\/nowhere\.yaml/],
		[["replay", "nowhere.quorate"], /File not found: .*nowhere\.quorate/],
		[["verify", "nowhere.quorate"], /File not found: .*nowhere\.quorate/],
		[["info", "nowhere.quorate"], /File not found: .*nowhere\.quorate/],
		[["info", "x".repeat(258)], /^quorate: x{200}\.\.\. cannot be used: the name or the path is too long/],
		[["run", "ping", "--save", "no/such/folder/x.quorate"], /Folder not found/],
	])("%j", (args, message) => expectRejected(args, message));
});

describe("an invalid lab is rejected with its line number", () => {
	test.each<readonly [string, string, RegExp]>([
		["bad YAML", "format: 1\n  nodes: [", /bad.*\.yaml:\d+:\d+: /],
		["an unknown service", validLab.replace("service: echo", "service: ecko"), /\.yaml:12:.*ecko.*did you mean echo/],
		[
			"a link with zero latency",
			validLab.replace("latency: 1ms", "latency: 0ms"),
			/\.yaml:15:\d+: expected .*at least 1us/,
		],
		["an unreachable node", validLab.replace("links:", "  - name: c\nlinks:"), /\.yaml:13:\d+: .*c/],
		[
			"a clock that goes backwards",
			validLab.replace("  - name: b\n", "  - name: b\n    clock: { drift: -1000000ppm }\n"),
			/\.yaml:12:\d+: .*-1000000ppm/,
		],
		["a loss beyond 100 %", validLab.replace("latency: 1ms", "latency: 1ms\n    loss: 1.5"), /\.yaml:16:\d+: .*ratio/],
		["an unknown service option", validLab.replace("period:", "periode:"), /\.yaml:10:\d+: .*periode/],
	])("%s", (name, text, message) =>
		expectRejected(["run", writeLab(`bad-${name.replaceAll(/\W+/g, "-")}.yaml`, text)], message),
	);
});

describe("quorate run accepts", () => {
	test("a custom lab given by path", async () => {
		const { code, out, err } = await quorate([
			"run",
			writeLab("sound.yaml", validLab),
			"--executor",
			"inline",
			"--json",
		]);
		expect({ code, err }).toEqual({ code: 0, err: "" });
		expect(out).toContain('"lab":"mine"');
	});

	test("a link with 100% loss", async () => {
		const finished = await quorate([
			"run",
			writeLab("lost.yaml", validLab.replace("latency: 1ms", "latency: 1ms\n    loss: 1")),
			"--executor",
			"inline",
			"--json",
		]);
		const { messages } = parseLastJson<RunJson>(finished);
		expect(finished.code).toBe(0);
		expect(messages.delivered).toBe(0);
		expect(messages.dropped.loss).toBe(messages.sent);
		expect(messages.sent).toBe(10);
	});

	test("a link with the minimum latency", async () => {
		const { code } = await quorate([
			"run",
			writeLab("near.yaml", validLab.replace("latency: 1ms", "latency: 1us")),
			"--executor",
			"inline",
			"--json",
		]);
		expect(code).toBe(0);
	});
});

describe("help", () => {
	test("lists the commands, both without arguments and with --help", async () => {
		const [bare, help] = await Promise.all([quorate([]), quorate(["--help"])]);
		for (const { code, out } of [bare, help]) {
			expect(code).toBe(0);
			for (const command of ["labs", "run", "replay", "verify", "info", "export"])
				expect(out).toMatch(new RegExp(`^ {2}${command}\\b`, "m"));
			expect(out).toContain("Exit codes:\n  0   done");
		}
	});

	test("lists the options of a command", async () => {
		const { code, out } = await quorate(["run", "--help"]);
		expect(code).toBe(0);
		for (const option of [
			"--variant",
			"--seed",
			"--until",
			"--executor",
			"--speed",
			"--set",
			"--at",
			"--detail",
			"--save",
			"--json",
		])
			expect(out).toContain(option);
	});
});
