/** Electron has room for few WebAssembly memories. A limit on the address space imitates that. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { type CliResult, quorate } from "../../support/hosts/cli-process.ts";
import { echoModule } from "../../support/programs/wasm-echo.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const slotCount = 8;
const kibibytesPerSlot = 10 * 1_048_576;
const folder = new TempFolder();
afterAll(() => folder.remove());
writeFileSync(join(folder.path, "node.js"), "export default function (node) { node.log(String(Math.random())); }");
writeFileSync(join(folder.path, "node.py"), "def main(node):\n    node.log(node.random())\n");
writeFileSync(join(folder.path, "node.wasm"), echoModule());

function writeLab(program: string, count: number, story: readonly string[] = []): string {
	const nodes = [{ name: "n{n}", count, services: [{ service: `./${program}` }] }];
	const links = [{ between: ["n*", "n*"], latency: "10ms" }];
	const lab = { format: 1, id: "many", title: "Many", shows: "Programs.", duration: "1s", nodes, links, story };
	writeFileSync(join(folder.path, "lab.yaml"), JSON.stringify(lab));
	return "./lab.yaml";
}

const options = { cwd: folder.path, env: { QUORATE_LIBRARY: join(folder.path, "library") } };
const runUnlimited = (args: readonly string[]): Promise<CliResult> => quorate(args, options);
const runLimited = (args: readonly string[]): Promise<CliResult> =>
	quorate(args, { ...options, addressKbMax: slotCount * kibibytesPerSlot });
const read = (name: string): string => readFileSync(join(folder.path, name), "utf8");

describe.runIf(process.platform === "linux")(`with room for ${slotCount} memories`, () => {
	test.each([
		{ program: "node.js", count: 12 },
		{ program: "node.wasm", count: 6 },
		{ program: "node.py", count: 5 },
	])("a sweep of $count nodes with $program on three threads has the usual results", async ({ program, count }) => {
		const sweep = ["sweep", writeLab(program, count), "--seeds", "4"];
		await runUnlimited([...sweep, "--threads", "1", "--out", `${program}.expected.csv`]);
		expect(await runLimited([...sweep, "--threads", "3", "--out", `${program}.csv`])).toMatchObject({ code: 0 });
		expect(read(`${program}.csv`)).toBe(read(`${program}.expected.csv`));
	});

	test("modules that can never fit end a sweep without results, so that it continues elsewhere", async () => {
		const sweep = ["sweep", writeLab("node.wasm", slotCount + 1), "--seeds", "1", "--out", "refused.csv"];
		expect(await runLimited(sweep)).toMatchObject({ code: 2, err: expect.stringContaining("this many programs") });
		await runUnlimited(sweep);
		expect(read("refused.csv")).toContain("passed,passed");
	});

	test("a search reports the shortage too, instead of counting it as an error of a seed", async () => {
		const search = ["search", writeLab("node.wasm", slotCount + 1), "--seeds", "1", "--threads", "1"];
		expect(await runLimited(search)).toMatchObject({ code: 2, err: expect.stringContaining("this many programs") });
	});

	test("the threads of crashed nodes return their memories", async () => {
		const restarts = Array.from({ length: slotCount + 2 }, (_, index) => `${50 * (index + 1)}ms crash n1 for 10ms`);
		const run = ["run", writeLab("node.js", 2, restarts), "--speed", "max", "--executor", "threads"];
		expect(await runLimited(run)).toMatchObject({ code: 0, err: "" });
	});

	test("a paced run puts its nodes on one thread if they cannot all have a memory", async () => {
		const run = ["run", writeLab("node.js", slotCount + 4), "--speed", "100x"];
		expect(await runLimited(run)).toMatchObject({ code: 0, err: expect.stringContaining("on one thread") });
	});
});
