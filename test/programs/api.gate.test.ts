// Also runs under Wine.
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { runApi, runProgram } from "./program-run.ts";

const logCall = (call: string): string => `node.log(JSON.stringify(await node.call(${call})));`;

describe("messages", () => {
	test("a call and its reply are Maelstrom bodies, and handlers see only the fields", () => {
		const run = runApi(
			`node.on("add", async (body, message) => { node.log(body, message); await node.sleep(5); return { sum: body.a + 1 }; });`,
			{
				client: logCall(`"n1", "add", { a: 1 }`),
			},
		);
		expect(run.sent()).toEqual([
			{ type: "add", a: 1, msg_id: 1 },
			{ type: "add_ok", sum: 2, in_reply_to: 1 },
		]);
		expect(run.log()).toEqual(["{ a: 1 } { from: 'c1', type: 'add', id: 1 }", '{"ok":true,"body":{"sum":2}}']);
	});

	test("a one-way message gets no reply, whatever its handler returns", () => {
		const run = runApi(`node.on("note", (_, { id }) => new Set([node.log(id)]));`, {
			client: `node.send("n1", "note");`,
		});
		expect([run.sent(), run.log(), run.crashes]).toEqual([[{ type: "note" }], ["undefined"], []]);
	});

	test("a thrown node.error refuses the call", () => {
		const run = runApi(`node.on("get", () => { throw node.error(20, "no such key"); });`, {
			client: logCall(`"n1", "get"`),
		});
		expect(run.log()).toEqual(['{"ok":false,"error":"refused","code":20,"text":"no such key"}']);
	});

	test("a call times out on time, and its late reply is ignored", () => {
		const run = runApi(`node.on("slow", () => node.sleep("1s"));`, {
			client: `${logCall(`"n1", "slow", {}, "0.25s"`)} node.log(node.uptime());`,
		});
		expect([run.log(), run.sent("n1").length, run.crashes]).toEqual([['{"ok":false,"error":"timeout"}', "250"], 1, []]);
	});

	test("a reply to a call from before a crash does not answer a later call", () => {
		const run = runApi(
			`let count = 0; node.on("count", async () => { const own = ++count; await node.sleep("2s"); return { own }; });`,
			{
				client: logCall(`"n1", "count", {}, "5s"`),
				story: ["500ms crash c1", "600ms restart c1"],
				duration: "6s",
			},
		);
		expect(run.log()).toEqual(['{"ok":true,"body":{"own":2}}']);
	});

	test("messages wait for their handler while the default function runs, even if it never returns", () => {
		const run = runApi(`await node.sleep(500); node.on("note", ({ n }) => node.log(n)); await new Promise(() => {});`, {
			client: `for (const n of [1, 2]) { node.send("n1", "note", { n }); await node.sleep(50); }`,
		});
		expect([run.log(), run.crashes]).toEqual([["1", "2"], []]);
	});

	test("random JSON survives a message, the disk and a reply unchanged (seed 1)", () => {
		const client = `
			const pick = (items) => items[Math.floor(node.random() * items.length)];
			const texts = ["", "__proto__", "constructor", "\\0", "\\ud800", "😀", '"\\\\\\n', "\\u2028", "7"];
			const list = (depth) => Array.from({ length: pick([0, 1, 3]) }, () => value(depth - 1));
			const object = (depth) => Object.fromEntries(list(depth).map((item) => [pick(texts), item]));
			const value = (depth) => depth <= 0 ? pick([...texts, null, true, -1.5, 1e300, 2 ** 53]) : pick([value, list, object])(depth - 1);
			let equalCount = 0;
			for (let round = 0; round < 60; round++) {
				const body = object(3);
				if (JSON.stringify((await node.call("n1", "store", body)).body) === JSON.stringify(body)) equalCount++;
			}
			node.log(equalCount);`;
		const run = runApi(
			`node.on("store", async (body) => { await node.disk.put("k", body); return node.disk.get("k"); });`,
			{ client },
		);
		expect([run.crashes, run.log()]).toEqual([[], ["60"]]);
	});

	test("peers and nodes are the nodes with the same program, and config is the lab's", () => {
		const run = runApi("node.log(node.id, node.peers, node.nodes, node.config);", {
			count: 2,
			config: { size: 3 },
			client: "",
		});
		expect(run.log("n2")).toEqual(["n2 [ 'n1' ] [ 'n1', 'n2' ] { size: 3 }"]);
	});
});

describe("time and randomness", () => {
	test("timers fire on the node's clock until they are cancelled", () => {
		const run = runApi(`
			const ticks = node.every("100ms", () => node.log("tick", node.uptime()));
			node.after(250, () => ticks.cancel());
			node.after(50, () => node.log("cancelled")).cancel();
			setTimeout((word) => console.log(word, performance.now()), 0, "timeout");`);
		expect(run.log()).toEqual(["timeout 1", "tick 100", "tick 200"]);
	});

	test("Date follows a jump of the clock, and uptime does not", () => {
		const run = runApi(
			`const before = node.now(); await node.sleep("2s");
			node.log(node.now() - before, node.uptime(), Date.now() === Math.floor(node.now()), +new Date() === Date.now(), new Date(5) instanceof Date);`,
			{ story: ["1s clock n1 +5s"] },
		);
		expect(run.log()).toEqual(["7000 2000 true true true"]);
	});

	test("random numbers depend on the seed, the node and the start, and on nothing else", () => {
		const draw = (seed: number): string[] =>
			runApi("node.log(Math.random()); node.log(node.random());", {
				seed,
				count: 2,
				story: ["1s crash n1", "2s restart n1"],
			}).log();
		expect(draw(1)).toEqual(draw(1));
		expect(new Set([...draw(1), ...draw(2)]).size).toBe(12);
	});

	test("random numbers are spread evenly from 0 to 1", () => {
		const run = runApi(
			"const bins = [0, 0, 0, 0]; for (let i = 0; i < 4000; i++) bins[Math.floor(node.random() * 4)]++; node.log(JSON.stringify(bins));",
		);
		const bins = JSON.parse(run.log()[0]!) as number[];
		expect(bins.map((count) => Math.round(count / 250))).toEqual([4, 4, 4, 4]);
	});
});

describe("disk", () => {
	test("values can be written, listed, read and removed", () => {
		const run = runApi(`const { disk } = node;
			await disk.put("b", { list: [1, null] }); await disk.put("a", null); await disk.put("c", 1); await disk.remove("c"); await disk.remove("d");
			node.log(await disk.keys(), await disk.get("a"), await disk.get("b"), await disk.get("c"));`);
		expect(run.log()).toEqual(["[ 'a', 'b' ] null { list: [ 1, null ] } undefined"]);
	});

	test("a write survives a crash for certain only after sync", () => {
		const readAfterCrash = (sync: string): Set<string | undefined> => {
			const body = `node.log(await node.disk.get("vote")); await node.disk.put("vote", "n2"); ${sync} node.send("n1", "voted"); node.on("voted", () => {});`;
			return new Set(
				[1, 2, 3, 4, 5, 6, 7, 8].map(
					(seed) => runApi(body, { seed, story: ["1s crash n1", "1.5s restart n1"] }).log()[1],
				),
			);
		};
		expect(readAfterCrash("await node.disk.sync();")).toEqual(new Set(["n2"]));
		expect(readAfterCrash("")).toEqual(new Set(["n2", "undefined"]));
	});

	test("a full disk stops the node, but is no error of the program", () => {
		const run = runApi(`await node.disk.put("big", "x".repeat(5000));`, { node: { disk: { capacity: "1KB" } } });
		expect([run.crashes, run.error]).toEqual([["Error: program: disk.put failed: full"], null]);
	});
});

describe("show", () => {
	test("sets become lists, maps become objects, and long lists are cut", () => {
		const [state] = runApi(
			`node.show(() => ({ seen: new Set([1, 2]), votes: new Map([["n1", true], [2, NaN]]), none: undefined, long: Array(300).fill(0) }));`,
		).states;
		expect(state).toEqual({
			seen: [1, 2],
			votes: { n1: true, 2: "NaN" },
			none: null,
			long: [...Array(200).fill(0), "… 100 more"],
		});
	});

	test("showing the state has no effect on the run", () => {
		const body = `let count = 0; node.every(100, () => node.log(count, node.random()));
			node.show(() => { node.log("shown"); node.send("n1", "x"); node.random(); return { count: ++count }; });`;
		const inspected = runApi(body, { inspectEveryUs: 250_000 });
		expect([inspected.digest, inspected.states]).toEqual([runApi(body).digest, [{ count: 1 }]]);
	});

	test.each([
		["node.show(() => missing.size);", /^main\.js:2: ReferenceError: .*missing/],
		["node.show(() => { for (;;); });", /^main\.js.*5 million instructions.*endless loop/],
	])("an error in %s is shown as text and stops nothing", (body, error) => {
		const run = runApi(body);
		expect([run.states, run.crashes]).toEqual([[{ error: expect.stringMatching(error) }], []]);
	});
});

describe("judges", () => {
	test.each([
		["node.judge.pass();", undefined],
		['node.judge.pass(); node.judge.fail("two leaders");', "two leaders"],
		["", "the run ended before the judge on c1 saw enough progress"],
	])("the judge %j gives the violation %j", (client, description) => {
		const { verdict } = runApi("", { client });
		expect([verdict.violation?.description, verdict.undecided]).toEqual([description, ""]);
	});

	test("a lab without a judge leaves the invariant undecided", () => {
		expect(runApi("").verdict).toMatchObject({ violation: null, undecided: "no program of this lab has judge: true" });
	});

	test("another program cannot pass a run, even by forging the runtime's output", () => {
		expect(runApi("node.judge.pass();").error).toMatchObject({
			line: 2,
			message: expect.stringContaining("judge: true"),
		});
		const forged = runApi(
			`Array.prototype.toJSON = () => { delete Array.prototype.toJSON; return ["judgePass"]; }; node.log("x");`,
		);
		expect([forged.error?.message, forged.list.of("factStated")]).toEqual([
			"only a program with judge: true in the lab can decide a run",
			[],
		]);
	});
});

test("a TypeScript program imports its own files, and types from quorate", () => {
	const files = {
		"main.ts": `import { type Node } from "quorate";\nimport "quorate";\nimport { Role } from "./lib/role";\nexport default (node: Node): void => node.log(Role[Role.Leader]);`,
		"lib/role.ts": "export enum Role { Follower, Leader }",
	};
	expect(runProgram({ files }).log()).toEqual(["Leader"]);
});

test("the type definitions declare exactly the members that exist", () => {
	const declarations = readFileSync(new URL("../../resources/programs/quorate.d.ts", import.meta.url), "utf8");
	const declared = ["Node", "Disk", "Judge", "Timer", "Message"].map((name) => {
		const members = new RegExp(`interface ${name} \\{([^]*?)\\n\\t\\}`).exec(declarations)![1]!;
		return [...members.matchAll(/^\t\t(?:readonly )?(\w+)[(:<]/gm)].map(([, member]) => member).sort();
	});
	const run = runApi(`node.send("n1", "x"); node.on("x", (_, message) =>
		node.log(JSON.stringify([node, node.disk, node.judge, node.after(1, () => {}), message].map((value) => Object.keys(value).sort()))));`);
	expect(JSON.parse(run.log()[0]!)).toEqual(declared);
});
