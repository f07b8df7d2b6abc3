/** The printed report says why a test is not decided, and what a pass did not test. */
import { writeFileSync } from "node:fs";
import { afterAll, beforeEach, expect, test, vi } from "vitest";
import { runCli } from "../support/command-line.ts";
import { kafkaPrograms } from "../support/kafka-programs.ts";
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
