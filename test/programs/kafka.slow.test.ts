/** The Kafka challenges of Gossip Glomers at their rate, with programs in the sandbox. */
import { writeFileSync } from "node:fs";
import { afterAll, beforeEach, expect, test, vi } from "vitest";
import type { TestReport } from "../../src/main/cli/test/test-report.ts";
import { parseLastJson, runCli } from "../support/hosts/command-line.ts";
import { kafkaPrograms } from "../support/programs/kafka-programs.ts";
import { TempFolder } from "../support/temp-folder.ts";

type ProgramName = keyof typeof kafkaPrograms;

const folder = new TempFolder();
afterAll(() => folder.remove());
beforeEach(() => void vi.stubEnv("QUORATE_LIBRARY", folder.file("library")));

async function runChallenge(name: ProgramName, nodeCount: number): Promise<TestReport> {
	writeFileSync(folder.file(name), kafkaPrograms[name]);
	const options = `-w kafka --node-count ${nodeCount} --concurrency 2n --time-limit 1 --rate 1000 --threads 1 --json`;
	return parseLastJson<TestReport>(await runCli(["test", folder.file(name), ...options.split(" ")]));
}

test.each<readonly [string, ProgramName, number]>([
	["5a", "single-node.js", 1],
	["5b", "shared-store.js", 2],
	["5c", "key-owners.js", 2],
])("a correct program passes challenge %s", async (_, name, nodeCount) => {
	const report = await runChallenge(name, nodeCount);
	expect(report).toMatchObject({ status: "passed", statistics: { availability: 1 } });
	expect(report.statistics?.operations).toBeGreaterThan(800);
});

test.each<readonly [ProgramName, number, RegExp]>([
	["single-node.js", 2, /^offset 10 of key "\d+" has two messages: c\d's send to n\d at .*, but c\d's send to n\d at /],
	["write-without-cas.js", 2, /^offset \d+ of key "\d+" has two messages: /],
	["poll-after-offset.js", 1, /c\d's poll to n0 at .* asked for offset \d+0 and got the messages from offset \d+0 on/],
	["poll-from-start.js", 2, /^a poll of key "\d+" went backwards: .* asked for offset \d+, but got offset 0/],
	["lists-the-end.js", 2, /^the committed offset of key "\d+" is too high: .* misses a message: c\d's send /],
	["hides-the-last.js", 1, /^a message of key "\d+" never arrived: .* still got nothing from offset \d+ on/],
])("%s fails on %i nodes, with an explanation", async (name, nodeCount, explanation) => {
	expect(await runChallenge(name, nodeCount)).toMatchObject({
		status: "failed",
		explanation: expect.stringMatching(explanation),
	});
});
