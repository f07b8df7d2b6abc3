/** Each challenge of Gossip Glomers passes with a correct program and its own options, but for a shorter time. */
import { writeFileSync } from "node:fs";
import { afterAll, beforeEach, expect, test } from "vitest";
import type { TestReport } from "../../../src/main/cli/test/test-report.ts";
import { enterFolder, parseLastJson, runCli } from "../../support/hosts/command-line.ts";
import { kafkaPrograms } from "../../support/programs/kafka-programs.ts";
import { challengeOptions } from "../../support/programs/maelstrom-commands.ts";
import { programs } from "../../support/programs/maelstrom-programs.ts";
import { transactionPrograms } from "../../support/programs/transaction-programs.ts";
import { echoModule } from "../../support/programs/wasm-echo.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const counter = `export default function (node) {
	const sums = { [node.id]: 0 };
	node.on("add", ({ delta }) => void (sums[node.id] += delta));
	node.on("sum", ({ sum }, { from }) => void (sums[from] = sum));
	node.on("read", () => ({ value: Object.values(sums).reduce((a, b) => a + b) }));
	node.every("500ms", () => node.peers.forEach((peer) => node.send(peer, "sum", { sum: sums[node.id] })));
}`;

const folder = new TempFolder();
afterAll(() => folder.remove());
const files = {
	...programs,
	...kafkaPrograms,
	...transactionPrograms,
	"counter.js": counter,
	"echo.wasm": echoModule(),
};
for (const [name, content] of Object.entries(files)) writeFileSync(folder.file(name), content);
beforeEach(() => enterFolder(folder.path));

const solutions: { readonly [challenge in keyof typeof challengeOptions]: readonly string[] } = {
	"1": ["--bin", "echo.wasm"],
	"2": ["timestamps.js"],
	"3a": ["broadcast.js"],
	"3b": ["broadcast.js"],
	"3c": ["broadcast.js"],
	"3d": ["broadcast.js"],
	"3e": ["no-retries.js"],
	"4": ["counter.js"],
	"5a": ["single-node.js"],
	"5b": ["shared-store.js"],
	"5c": ["key-owners.js"],
	"6a": ["available.js"],
	"6b": ["available.js"],
	"6c": ["available.js"],
};

async function expectPass(program: readonly string[], line: string): Promise<void> {
	// The later of two options counts.
	const result = await runCli([
		"test",
		...program,
		...line.split(" "),
		"--time-limit",
		"0.5",
		"--seeds",
		"1",
		"--json",
	]);
	const { status, explanation, survived, statistics } = parseLastJson<TestReport>(result);
	expect({ code: result.code, status }, explanation).toEqual({ code: 0, status: "passed" });
	expect(survived.some(({ kind }) => kind === "partition")).toBe(line.includes("-nemesis"));
	const rate = Number(/--rate (\d+)/.exec(line)?.[1] ?? 5);
	// Real processes are as fast as this computer is.
	if (program[1] !== process.execPath) expect(statistics?.operations).toBeGreaterThan(rate / 4);
}

test.each(Object.entries(solutions))("challenge %s passes in the sandbox", async (challenge, program) => {
	for (const line of challengeOptions[challenge as keyof typeof solutions]) await expectPass(program, line);
});

test("challenge 2 passes with real processes", async () => {
	await expectPass(["--bin", process.execPath, "timestamps.js"], challengeOptions["2"][0]);
});
