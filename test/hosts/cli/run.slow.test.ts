import { writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { quorate } from "../../support/hosts/cli-process.ts";
import { parseLastJson, type RunJson, runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

async function run(...args: string[]): Promise<RunJson & { readonly code: number | null }> {
	const finished = await runCli(["run", ...args, "--json"]);
	return { ...parseLastJson<RunJson>(finished), code: finished.code };
}

describe("quorate run", () => {
	test("--json prints the result as one object with every documented field", async () => {
		const finished = await quorate(["run", "ping", "--json"]);
		const report = parseLastJson<RunJson>(finished);
		expect(finished.code).toBe(0);
		expect(finished.err).toBe("");
		expect(finished.out.trimEnd().split("\n")).toHaveLength(1);
		expect(report).toMatchObject({
			lab: "ping",
			variant: "",
			seed: 1,
			executor: "inline",
			finished: true,
			virtualUs: 10_000_000,
			saved: null,
		});
		expect(report.messages).toMatchObject({ sent: 20, delivered: 20, dropped: {} });
		expect(report.digest).toMatch(/^[0-9a-f]{64}$/);
		expect(report.checks.map(({ id, ok }) => [id, ok])).toEqual([
			["every-ping-answered", true],
			["round-trip", true],
		]);
		expect(report.nodes.map(({ name, status, incarnation }) => [name, status, incarnation])).toEqual([
			["client-1", "up", 1],
			["server-1", "up", 1],
		]);
		expect(report.events).toBeGreaterThan(40);
		expect(report.wallMs).toBeGreaterThan(0);
	});

	test("runs inline at full speed, and with a thread per node when paced or when programs may hang", async () => {
		const runs = await Promise.all([
			run("ping"),
			run("ping", "--speed", "100x"),
			run("misbehaving"),
			run("misbehaving", "--executor", "inline"),
		]);
		expect(runs.map(({ executor }) => executor)).toEqual(["inline", "threads", "threads", "inline"]);
	});

	test("--executor inline also runs when paced and with the options of threads", async () => {
		const options = ["--speed", "100x", "--ring-bytes", "1024", "--heap-mb", "256", "--watchdog", "60s"];
		expect(await run("ping", "--executor", "inline", ...options)).toMatchObject({ code: 0, executor: "inline" });
	});

	test("gives the same digest for every executor, speed, detail level and ring size", async () => {
		const baseArgs = ["ping", "--until", "2s"];
		const digests = await Promise.all([
			run(...baseArgs, "--executor", "threads"),
			run(...baseArgs, "--executor", "inline"),
			run(...baseArgs, "--executor", "inline", "--speed", "20x"),
			run(...baseArgs, "--executor", "threads", "--ring-bytes", "1024"),
			run(...baseArgs, "--executor", "inline", "--detail", "summary"),
		]).then((runs) => runs.map(({ digest }) => digest));
		expect(new Set(digests).size).toBe(1);
	});

	test("gives the same digest for the same seed, and a different one otherwise", async () => {
		const [seed7, seed7Again, seed8] = await Promise.all(
			["7", "7", "8"].map((seed) => run("ping", "--executor", "inline", "--seed", seed)),
		);
		expect(seed7?.digest).toBe(seed7Again?.digest);
		expect(seed7?.digest).not.toBe(seed8?.digest);
	});

	test("--seed random picks a seed and reports it", async () => {
		const randomRun = await run("ping", "--executor", "inline", "--seed", "random");
		const repeatedRun = await run("ping", "--executor", "inline", "--seed", String(randomRun.seed));
		expect(repeatedRun.digest).toBe(randomRun.digest);
	});

	test("exits with 1 and gives evidence when a check fails", async () => {
		const { code, checks } = await run("ping", "--variant", "cut", "--executor", "inline");
		expect(code).toBe(1);
		const failed = checks.filter(({ ok }) => !ok);
		expect(failed.map(({ id }) => id)).toContain("every-ping-answered");
		expect(failed[0]?.evidence.length).toBeGreaterThan(0);
	});

	test("exits with 4 and gives the reason when a check is undecided", async () => {
		const { code, checks } = await run("front-door", "--until", "8s", "--executor", "inline");
		expect(code).toBe(4);
		const undecided = checks.filter(({ result }) => result !== "passed");
		expect(undecided.map(({ id, ok, result, reason }) => [id, ok, result, reason])).toEqual([
			["eased-in", false, "undecided", "no restart of web-3 happened"],
			["taken-back", false, "undecided", "no restart of web-3 happened"],
		]);
	});

	test("exits with 5 on a program error, unless the lab expects it", async () => {
		const folder = new TempFolder();
		try {
			const buildLabText = (checks: string): string => `id: bug
title: Bug
shows: A program throws.
duration: 1s
nodes:
  - name: bad
    services: [{ service: misbehaving, config: { habit: throw, after: 100ms } }]
checks:${checks}
`;
			writeFileSync(folder.file("a.yaml"), buildLabText(" []"));
			const unexpected = await run(folder.file("a.yaml"), "--executor", "inline");
			expect(unexpected.code).toBe(5);
			expect(unexpected.checks).toMatchObject([
				{ id: "program errors", result: "failed", evidence: [{ atUs: 100_000 }] },
			]);
			writeFileSync(
				folder.file("b.yaml"),
				buildLabText("\n  - { id: has-a-bug, expression: programErrors of bad == 1, shows: The program fails. }"),
			);
			const expected = await run(folder.file("b.yaml"), "--executor", "inline");
			expect(expected.code).toBe(0);
			expect(expected.checks.map(({ id }) => id)).toEqual(["has-a-bug"]);
		} finally {
			folder.remove();
		}
	});

	test("applies --at commands and --set parameters", async () => {
		const { nodes, messages } = await run(
			"ping",
			"--executor",
			"inline",
			"--set",
			"period=100ms",
			"--at",
			"3s crash server-1",
			"--until",
			"4s",
		);
		expect(nodes.map(({ status }) => status)).toEqual(["up", "down"]);
		expect(messages.sent).toBeGreaterThan(60);
		expect(messages.dropped.nodeDown).toBe(10);
	});

	test("prints notable events and the report to a pipe, without escape sequences", async () => {
		const { out, code } = await quorate([
			"run",
			"ping",
			"--executor",
			"inline",
			"--at",
			"3s crash server-1",
			"--at",
			"5s restart server-1",
		]);
		expect(code).toBe(1);
		expect(out).not.toContain("\x1b");
		const lines = out.split("\n");
		expect(lines[0]).toBe("Ping: seed 1, 10s, all nodes on one thread (fastest)");
		expect(lines.filter((line) => /^ *\d.*server-1/.test(line)).map((line) => line.trim())).toEqual([
			"3.000000s  x server-1 crashed",
			"5.000000s  · server-1 is starting and will be up at 5.1 s",
			"5.100000s  · server-1 started, incarnation 2",
		]);
		expect(out).toMatch(/failed +every-ping-answered/);
		expect(out).toMatch(
			/again {5}npm run -s quorate -- run ping --seed 1 --at "3s crash server-1" --at "5s restart server-1"/,
		);
	});

	test("uses colour with FORCE_COLOR, unless NO_COLOR is set", async () => {
		const args = ["run", "ping", "--executor", "inline", "--until", "1s"];
		const [coloured, plain] = await Promise.all([
			quorate(args, { env: { FORCE_COLOR: "1" } }),
			quorate(args, { env: { FORCE_COLOR: "1", NO_COLOR: "1" } }),
		]);
		expect(coloured.out).toContain("\x1b[1m");
		expect(plain.out).not.toContain("\x1b");
	});
});

// test/simulator/labs/misbehaving.slow.test.ts has the nodes that hang or run out of memory.
describe("a misbehaving node", () => {
	test("crashes on an exception and reports it", async () => {
		const { nodes } = await run("misbehaving", "--variant", "throws", "--executor", "inline");
		expect(nodes[2]).toMatchObject({
			name: "bad",
			incarnation: 2,
			lastError: "exception: Error: this program has a bug",
		});
	});

	test("that sends an oversized message has it dropped as tooLarge", async () => {
		const { messages, code } = await run("misbehaving", "--set", "habit=oversize", "--executor", "inline");
		expect(code).toBe(0);
		expect(messages.dropped).toEqual({ tooLarge: 1 });
	});
});
