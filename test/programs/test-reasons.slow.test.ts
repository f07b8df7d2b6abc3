/** The printed report says why a test has failed or is not decided, and what a pass did not test. */
import { writeFileSync } from "node:fs";
import { afterAll, beforeEach, expect, test, vi } from "vitest";
import { runCli } from "../support/hosts/command-line.ts";
import { buildGoProgram, goSkipReason } from "../support/programs/go.ts";
import { kafkaPrograms } from "../support/programs/kafka-programs.ts";
import { TempFolder } from "../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
beforeEach(() => void vi.stubEnv("QUORATE_LIBRARY", folder.file("library")));

function runTest(source: string, options: string): ReturnType<typeof runCli> {
	writeFileSync(folder.file("node.js"), source);
	return runCli(["test", folder.file("node.js"), ...`${options} --time-limit 1 --rate 100 --threads 1`.split(" ")]);
}

test.each([1, 2])(
	"the report names the null reads of a program that returns each transaction unchanged: %i",
	async (seeds) => {
		const { code, out } = await runTest(
			'export default (node) => node.on("txn", ({ txn }) => ({ txn }));',
			`-w txn-rw-register --node-count 1 --consistency-models read-uncommitted --seed 4 --seeds ${seeds}`,
		);
		expect(code).toBe(4);
		expect(out).toMatch(/Reason in seed 4: no transaction has read .*: every read returned null \(\d+ in all\)/);
	},
);

test("a pass at latency 0 offers a command with a varying latency, which a correct program passes", async () => {
	const { code, out } = await runTest(kafkaPrograms["shared-store.js"], "-w kafka --node-count 2");
	const offered = /not tested .*\n.* test (.*)/.exec(out)?.[1] ?? "";
	expect([code, offered]).toEqual([0, expect.stringContaining("--latency-dist exponential")]);
	expect(await runCli(["test", ...offered.split(" ")])).toMatchObject({
		code: 0,
		out: expect.not.stringContaining("not tested"),
	});
});

test("a request of a workload that gets no reply in time has the line of its handler's wait", async () => {
	const source = `export default (node) => node.on("echo", async ({ echo }) => {
		await node.sleep("1ms");
		await node.sleep("6s");
		return { echo };
	});`;
	const { out } = await runTest(source, "-w echo --node-count 1");
	expect(out).toMatch(/waits +node\.js:3: the request “echo” from c1 waits for a timer/);
});

test("an error names the call that is not a function", async () => {
	const source = `export default function (node) {
		const seen = new Set();
		node.on("echo", (body) => {
			seen.push(String(body.echo).trim());
		});
	}`;
	const { out } = await runTest(source, "-w echo --node-count 1");
	expect(out).toContain("node.js:4: TypeError: seen.push is not a function. seen is a Set, which has no method push.");
	expect(out).not.toContain("TypeError: not a function");
});

test.each([1, 2])("a run over the limit of events names the messages that filled it: %i", async (seeds) => {
	const source = `export default (node) => {
		node.on("topology", () => node.send(node.peers[0], "rumour"));
		node.on("rumour", () => node.send(node.peers[0], "rumour"));
		node.on("broadcast", () => {});
		node.on("read", () => ({ messages: [] }));
	};`;
	const { out } = await runTest(source, `-w broadcast --node-count 2 --max-events 5000 --seeds ${seeds}`);
	// Each message is sent and delivered.
	expect(out).toMatch(/Most events come from 2,[34]\d\d “rumour” messages\. /);
});

test("a stale read of a key-value service is shown with the newer value", async () => {
	const source = `export default (node) => {
		const read = async () => (await node.call("seq-kv", "read", { key: "sum" })).body?.value ?? 0;
		node.on("read", async () => ({ value: await read() }));
		node.on("add", async ({ delta }) => {
			for (;;) {
				const from = await read();
				if ((await node.call("seq-kv", "cas", { key: "sum", from, to: from + delta, create_if_not_exists: true })).ok) return;
			}
		});
	};`;
	const { out } = await runTest(source, "-w g-counter --node-count 5 --seeds 10");
	const [, found, sum] = /returned (\d+), but the sum of .* is (\d+)/.exec(out) ?? [];
	expect(out).toMatch(RegExp(`to seq-kv: read_ok \\{ value: ${found} \\} .*\\(stale: the newer value was ${sum}\\)`));
});

test.each([
	["String(process.hrtime.bigint())", true],
	["++count", false],
])("the repeated ID %s is blamed on the sandbox: %s", async (id, hasHint) => {
	const source = `export default (node) => {
		let count = 0;
		const prefix = ${id};
		node.on("generate", () => ({ id: prefix + "-" + ++count }));
	};`;
	const { code, out } = await runTest(source, "-w unique-ids --node-count 2");
	expect([code, /hint +In the sandbox, the clocks stand still/.test(out)]).toEqual([1, hasHint]);
});

test.skipIf(goSkipReason !== null)("IDs made of Go's process ID are blamed on the sandbox", async () => {
	const main = `package main
import ("fmt"; "os")
func main() {
	node, count := NewNode(), 0
	node.Handle("generate", func(Message) Body { count++; return Body{"id": fmt.Sprint(os.Getpid(), "-", count)} })
	node.Run()
}`;
	const file = buildGoProgram(folder.file("go"), { main });
	const { code, out } = await runCli(["test", file, ..."-w unique-ids --node-count 2 --time-limit 1".split(" ")]);
	expect([code, out]).toEqual([
		1,
		expect.stringMatching(/hint +In the sandbox, every Go node has the same process ID/),
	]);
});
