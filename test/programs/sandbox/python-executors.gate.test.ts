/** Python in the built program: under every executor, and absent where it is not needed. */

import { execFileSync } from "node:child_process";
import { cpSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { outDirectory, rootDirectory } from "../../../scripts/build-state.mjs";
import { quorate } from "../../support/hosts/cli-process.ts";
import { parseLastJson, type RunJson } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

const sources = {
	"chaos.py": `import datetime, gc, os, random, struct, time, uuid
class Thing: pass
def report():
    things = [Thing() for _ in range(8)]
    for _ in range(3000):
        cycle = []
        cycle.append(cycle)
    order = [things.index(each) for each in set(things)]
    clocks = time.time_ns(), time.monotonic(), time.perf_counter(), str(datetime.datetime.now())
    nan = struct.pack(">d", float("inf") * 0).hex()
    return f"chaos {id(things)} {order} {set('abc')} {gc.get_count()} {clocks} {uuid.uuid4()} {random.random()} {nan}"
`,
	"api.py": `from chaos import report
def main(node):
    node.every("100ms", lambda: node.log(report()))
    node.show(report)
`,
	"blocks.py": `import json, sys, time
from chaos import report
init = json.loads(input())
body = {"type": "init_ok", "in_reply_to": init["body"]["msg_id"]}
print(json.dumps({"src": init["dest"], "dest": init["src"], "body": body}), flush=True)
while True:
    time.sleep(0.1)
    print(report(), file=sys.stderr)
`,
	"loop.py": "def main(node):\n    while True: pass\n",
	"node.js": "export default function (node) { node.log(1); }",
};
for (const [name, source] of Object.entries(sources)) writeFileSync(folder.file(name), source);

function writeLab(files: readonly string[], story: readonly string[] = []): string {
	const nodes = files.map((file, index) => ({ name: `n${index + 1}`, services: [{ service: `./${file}` }] }));
	const links = [{ between: ["n*", "n*"], latency: "10ms" }];
	const lab = { format: 1, id: "python", title: "Python", shows: "A test.", duration: "1s", nodes, links, story };
	writeFileSync(folder.file("lab.yaml"), JSON.stringify(lab));
	return folder.file("lab.yaml");
}

test("addresses, the order of sets, collections, clocks and random values give one digest under every executor", async () => {
	const lab = writeLab(["api.py", "api.py", "blocks.py", "loop.py"], ["450ms crash n1 n3 for 100ms"]);
	const run = async (...args: readonly string[]): Promise<RunJson> =>
		parseLastJson<RunJson>(await quorate(["run", lab, "--speed", "max", "--json", ...args]));
	const session = folder.file("run.quorate");
	// The endless loop takes far longer than this watchdog would allow.
	const inline = await run("--executor", "inline", "--watchdog", "100ms", "--save", session);
	const threads = await run("--executor", "threads", "--watchdog", "100ms");
	expect(threads.digest).toBe(inline.digest);
	const { out } = await quorate(["replay", session]);
	const reports = out.match(/chaos \d+ .*/g) ?? [];
	expect(reports.length).toBeGreaterThan(20);
	expect(new Set(reports).size).toBe(reports.length);
	expect(inline.nodes.map(({ lastError }) => lastError)).toEqual([
		"command",
		"",
		"command",
		expect.stringMatching(/loop\.py:2: .*endless loop/),
	]);
	expect(await quorate(["verify", session])).toMatchObject({ code: 0 });
});

test("a copy of the program without the interpreter runs JavaScript, and fails only for Python", () => {
	const copy = folder.file("copy");
	cpSync(join(outDirectory, "main"), join(copy, "out", "main"), {
		recursive: true,
		filter: (path) => !/python-1\.\w+$/.test(path),
	});
	cpSync(join(rootDirectory, "package.json"), join(copy, "package.json"));
	for (const name of ["node_modules", "resources"])
		symlinkSync(join(rootDirectory, name), join(copy, name), "junction");
	const run = (file: string, executor: string): string => {
		const args = [join(copy, "out", "main", "cli.js"), "run", writeLab([file, file]), "--speed", "max"];
		return execFileSync(process.execPath, [...args, "--executor", executor], { encoding: "utf8", stdio: "pipe" });
	};
	for (const executor of ["inline", "threads"]) expect(run("node.js", executor)).toContain("digest");
	expect(() => run("api.py", "inline")).toThrow(/python-1\.wasm/);
});

test("the notices have the licences of the interpreter's parts", () => {
	const notices = readFileSync(join(outDirectory, "THIRD-PARTY-NOTICES.txt"), "utf8");
	const { version } = JSON.parse(readFileSync(join(rootDirectory, "node_modules/pyodide/package.json"), "utf8"));
	for (const text of [
		`Pyodide ${version}`,
		"Mozilla Public License Version 2.0",
		"PSF LICENSE AGREEMENT",
		"Rich Felker",
	])
		expect(notices).toContain(text);
});
