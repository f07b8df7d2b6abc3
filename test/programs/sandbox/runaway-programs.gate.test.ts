/** A runaway program stops at the same event under every executor, and leaves the other nodes running. */

import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { quorate } from "../../support/hosts/cli-process.ts";
import { parseLastJson, type RunJson } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

/** Each body is line 3 of its file. */
const runaways: { readonly [name: string]: readonly [body: string, error: RegExp] } = {
	loop: ["let n = 0; for (;;) try { n++; } catch {}", /^exception: loop\.js:3: .*endless loop/],
	regex: [`/(a+)+$/.test("a".repeat(50) + "b");`, /^exception: regex\.js:3: .*endless loop/],
	allocate: [
		"const kept = []; for (;;) try { kept.push(new ArrayBuffer(1e5)); } catch {}",
		/^exception: allocate\.js:3: .*\d+ MiB of memory/,
	],
	recurse: ["const f = () => { try { f(); } catch {} }; f();", /^exception: recurse\.js:3: .*recursion/],
	flood: [`for (;;) try { node.send("healthy", "hello"); } catch {}`, /^exception: flood\.js:3: .*too much/],
	busy: [
		`const bytes = new Uint8Array(4e6); node.every(1, () => { for (let i = 0; i < 60; i++) bytes.fill(i); });`,
		/^exception: busy\.js.*busy all the time/,
	],
	timers: [
		"const again = () => { node.after(0, again); node.after(0, again); }; again();",
		/^exception: timers\.js.*(busy all the time|too many timers)/,
	],
	files: [`require("node:fs").readFileSync("lab.yaml");`, /^exception: files\.js:3: /],
	network: [`await fetch("http://localhost/");`, /^exception: network\.js:3: /],
	processes: [`node.log.constructor("return process")().binding("spawn_sync");`, /^exception: processes\.js:3: /],
};

function writeLab(name: string, bodies: { readonly [node: string]: string }): string {
	const labFolder = folder.file(name);
	mkdirSync(labFolder);
	const nodes = Object.entries(bodies).map(([node, body]) => {
		writeFileSync(
			join(labFolder, `${node}.js`),
			`export default async function (node) {\nawait node.sleep(10); node.log("last words");\n${body}\n}\n`,
		);
		return { name: node, services: [{ service: `./${node}.js` }] };
	});
	const links = [{ between: ["healthy", "*"], latency: "5ms" }];
	writeFileSync(
		join(labFolder, "lab.yaml"),
		JSON.stringify({ id: name, title: name, shows: "A test.", duration: "1s", nodes, links }),
	);
	return labFolder;
}

const healthy = `node.on("hello", () => {}); node.every(50, () => node.log(node.random(), Math.random(), Date.now()));`;
const run = async (...args: readonly string[]): Promise<RunJson> =>
	parseLastJson<RunJson>(await quorate(["run", ...args, "--json"]));

test("programs that loop, allocate, recurse, flood or ask for the host stop alike inline and with threads", async () => {
	const lab = writeLab("runaways", {
		healthy,
		...Object.fromEntries(Object.entries(runaways).map(([name, [body]]) => [name, body])),
	});
	// The restart reuses an instance inline, and gets a fresh one with threads.
	const args = [lab, "--at", "500ms restart allocate"];
	const inline = await run(...args, "--executor", "inline", "--save", folder.file("runaways.quorate"));
	expect(Object.fromEntries(inline.nodes.map(({ name, lastError }) => [name, lastError]))).toEqual({
		healthy: "",
		...Object.fromEntries(Object.entries(runaways).map(([name, [, error]]) => [name, expect.stringMatching(error)])),
	});
	expect(await run(...args, "--executor", "threads")).toMatchObject({ executor: "threads", digest: inline.digest });
	expect((await quorate(["replay", folder.file("runaways.quorate"), "--node", "loop"])).out).toContain("last words");
});

test("timers that large messages have set do not fill the heap of a node thread", async () => {
	const hoarder = `const text = "€".repeat(1e5); node.on("big", () => void node.after("1h", () => {})); node.every(50, () => node.send(node.id, "big", { text }));`;
	const { nodes } = await run(
		writeLab("hoard", { healthy, hoarder }),
		"--until",
		"6s",
		"--executor",
		"threads",
		"--heap-mb",
		"16",
	);
	expect(nodes.map(({ lastError }) => lastError)).toEqual(["", ""]);
});

test("programs that make the host retain or parse much stop alike under every executor", async () => {
	const lab = writeLab("backlogs", {
		healthy: "",
		values: `const text = "€".repeat(1e5); for (;; await node.sleep(50)) node.disk.put("key", text);`,
		keys: `const prefix = "€".repeat(990); for (let n = 0; ; n++) { await node.disk.put(prefix + n, 0); if (n % 5 === 0) await node.disk.sync(); }`,
		parsed: "",
	});
	// Parsed, this line takes more than the 64 MB of a built-in service's thread.
	const line = `"[".repeat(1e3).repeat(1200) + "]".repeat(1e3).repeat(1200)`;
	writeFileSync(join(lab, "parsed.js"), `process.stdin.on("data", () => process.stdout.write(${line} + "\\n"));`);
	// Parsing takes far longer than this watchdog would allow, as it can with the default on a busy computer.
	const args = [lab, "--until", "6s", "--at", "0s slow disk values 100000x", "--watchdog", "50ms"];
	const session = folder.file("backlogs.quorate");
	const inline = await run(...args, "--executor", "inline", "--save", session);
	expect(inline.nodes.map(({ lastError }) => lastError)).toEqual([
		"",
		expect.stringContaining("too many disk operations"),
		expect.stringContaining("too many keys"),
		expect.stringContaining("a message on stdout must be an object"),
	]);
	expect((await run(...args, "--executor", "threads")).digest).toBe(inline.digest);
	expect(await quorate(["verify", session, "--executor", "threads"])).toMatchObject({ code: 0 });
});

test("a session verifies, replays and branches after its program files are deleted", async () => {
	const lab = writeLab("deleted", {
		healthy,
		sender: `node.every(100, () => node.send("healthy", "hello", { word: "quince" }));`,
	});
	const session = folder.file("deleted.quorate");
	await run(lab, "--save", session);
	const whole = await run(lab);
	rmSync(lab, { recursive: true });

	expect((await quorate(["replay", session])).out).toContain("hello");
	expect((await run("--again", session)).digest).toBe(whole.digest);
	const branch = await run("--fork", session, "--from", "400ms", "--at", "500ms restart sender");
	expect(branch.nodes.find(({ name }) => name === "sender")).toMatchObject({ status: "up", incarnation: 2 });
	expect(branch.messages).toEqual((await run("--again", session, "--branch", "1")).messages);
	expect(await quorate(["verify", session])).toMatchObject({ code: 0, out: expect.stringContaining("PASS") });
});
