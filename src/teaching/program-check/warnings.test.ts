import { describe, expect, test } from "vitest";
import { programApi as api } from "../../../test/support/programs/program-warnings.ts";
import { foreignNames } from "./member-slips.ts";
import { findWarnings, type ProgramWarnings } from "./warnings.ts";

function check(files: { readonly [path: string]: string }, services: readonly string[] = []): ProgramWarnings {
	return findWarnings(new Map(Object.entries(files)), { api, mainPaths: Object.keys(files).slice(0, 1), services });
}

/** Each warning as `marked text: message`. */
function describeWarnings(
	files: { readonly [path: string]: string },
	services: readonly string[] = [],
): readonly string[] {
	return check(files, services).warnings.map(
		({ path, from, to, message }) => `${files[path]?.slice(from, to)}: ${message}`,
	);
}

const inMain = (body: string): string =>
	`export default async function (node) {\nconst peer = node.peers[0];\nconst r = await node.call("bank", "pay");\n${body}\n}`;

const slips: readonly (readonly [code: string, warning: RegExp])[] = [
	['node.sned(peer, "a");', /^sned: The node has no “sned”. Did you mean node.send\?$/],
	["use(r.receipt);", /^receipt: The result of a call has no “receipt”. Did you mean r.body.receipt\?$/],
	["if (node.disk.get(k)) f();", /^node.disk.get\(k\): .* is a promise, so this condition is always true. Add await.$/],
	["const { disk: store } = node; const copy = store; copy.set(1, 2);", /^set: .* copy.put\?/],
	["const { sned } = node;", /^sned: .* send\?/],
	['node["sned"]();', /^"sned": /],
	["node?.get(k);", /node.disk.get\?/],
	["node.judge.fial('a');", /node.judge.fail\?/],
	["let timer = null; timer = node.after(1, f); timer?.stop();", /timer.cancel\?/],
	["use(node.peers.size);", /A list has no “size”. Did you mean length\?/],
	['node.on("a", (body, message) => message.src);', /message.from\?/],
	['function onA(body, { amount }) {} node.on("a", onA);', /^amount: .* in the first argument/],
	['const { call } = node; const { ok, receipt } = await call(peer, "a");', /^receipt: .* body.receipt\?/],
	['node.call(peer, "a").then((reply) => reply).then(({ term }) => term);', /^term: .* body.term\?/],
	['for (const a of await Promise.all(node.peers.map((p) => node.call(p, "a")))) a.yes;', /^yes: /],
	['const all = []; all.push(node.call(peer, "a")); (await Promise.all(all)).filter((a) => a.yes);', /^yes: /],
	['async function ask(n) { return n.call(peer, "a"); } (await ask(node)).yes;', /^yes: /],
	["function a(n) { b(n); } function b(n) { a(n); n.sned(); } a(node);", /^sned: /],
	["class A { constructor(n) { this.n = n; } go() { this.n.sned(); } } new A(node);", /this.n.send\?/],
	[
		"function f() { const value = node.disk.get(k); return !value; }",
		/^value: .* always false.* mark the function async/,
	],
	["const n = node.disk.get(k) ?? 0;", /not the value that it will give/],
	["if (a && node.disk.get(k)) f();", /a promise/],
	["while (node.disk.get(k) === a) f();", /a promise/],
	["total += node.disk.get(k);", /a promise/],
	["for (const key of node.disk.keys()) f();", /a promise/],
	["const [first] = node.disk.keys();", /a promise, not a list/],
	["use(Number(node.disk.get(k)));", /a promise/],
	['const { ok } = node.call(peer, "a");', /^ok: .* Add await/],
	["use(await node.disk.keys().length);", /Use brackets/],
	['const value = node.disk.get(k); node.send(peer, "a", { value });', /^value: .* a promise/],
	['node.on("a", () => ({ value: node.disk.get(k) }));', /a promise/],
	["const isReady = async () => true; use(isReady() ? 1 : 2);", /^isReady\(\): /],
	["class A { async has() {} go() { if (this.has()) f(); } }", /^this.has\(\): /],
	["node.peers.filter(async (p) => f(p));", /filter does not wait/],
	['await node.peers.map((p) => node.call(p, "a"));', /Promise.all/],
	["await node.peers.forEach(async (p) => f(p));", /forEach does not wait/],
	["node.sleep(5);", /Nothing waits for sleep/],
	["node.disk.sync(); return 1;", /Nothing waits for sync/],
	["if (r) f();", /Test its field ok/],
	['if (r.error === "timout") f();', /Did you mean "timeout"\?/],
	['switch (r.error) { case "lost": }', /It is "timeout" or "refused"/],
	["use(node.now - start);", /call it: now\(\)/],
	["node.peers();", /not a function/],
	['node.send("a");', /Too few arguments. Write send\(to, type, body\?\)/],
	["async function elect() {} node.after(5, elect());", /^elect: This calls the function at once/],
	["node.random(10);", /Too many/],
	['(await node.send(peer, "a")).ok;', /To get a reply, use call/],
	['node.error(1, "no");', /Add throw/],
	["const timer = node.after(1, f); clearTimeout(timer);", /cancel\(\)/],
	['node.on("a", (b) => b.trem + b.term); node.send(peer, "a", { term });', /^trem: .* Did you mean term\?/],
	['node.on("a", ({ candidate }) => {}); node.send(peer, "a", { id });', /^candidate: .* It has id\./],
	['node.on("a", (b) => b.from); node.send(peer, "a");', /\(b, \{ from \}\)/],
	['node.on("a", () => ({ granted })); (await node.call(peer, "a")).body.yes;', /reply to “a” has no field “yes”/],
];

const correctCode: readonly string[] = [
	"node.peers.forEach((node) => node.length); { const node = tree(); node.left; } function f(node) { node.left; }",
	"for (const node of tree()) node.left; try {} catch (node) { node.stack; } (function node() { node.name; })();",
	"function f() { node.left; if (a) { var node = tree(); } } function g([{ node }]) { node.left; }",
	"let a = r; a = a.body; a.receipt; let b = r; ({ b } = other); b.receipt; const c = r.ok ? r.body : r; c.receipt;",
	"function f(a) { return a.left; } f(node); f(tree()); function g(a) { a.left; } g(node); use({ g });",
	"node.votes = 0; node.votes++; r.peer = peer; use(r.peer, node.hasOwnProperty('a'), r.body.any, node.config.any);",
	"Object.assign(node, extras); node.extra(); Array.prototype.shuffle = f; node.peers.shuffle();",
	"let a = r; const b = a.body; use(b.x); a = b; a.receipt; const make = () => f; node.after(5, make());",
	"let pending; if (!pending) pending = node.disk.sync(); if (pending === other) f(); await pending;",
	"const p = node.disk.sync(); if (p === latest) f(); p.then(f).catch(g); waiting.push(p); use({ p }); return p;",
	"function f() { if (a) return node.sleep(1); } if (f()) g(); function h(p) { if (p) g(); } h(); h(node.sleep(1));",
	"class A { go() { if (this.busy) return; this.busy = node.sleep(1); } }",
	'const all = await Promise.all([node.call(peer, "a")]); all.push({ own: 1 }); all[0].own; if (all.find(f)) g();',
	'const late = await Promise.race([node.call(peer, "a"), node.sleep(1)]); if (late) f();',
	'const a = await node.call(peer, "a").catch(() => null); if (a) f(); const b = a && node.sleep(1);',
	'node.call(peer, "a"); node.disk.put(k, 1); void node.sleep(1); node.peers.forEach(async () => {}); node.disk.sync();',
	"function f(clearTimeout, Number) { clearTimeout(node.after(1, f)); Number(node.sleep(1)); } node.send(...all);",
	'node.on("a", (b) => b.key + b.stamp); node.send(peer, "a", { stamp });',
	'node.on("a", (b) => ({ id: b.id })); (await node.call("server", "a", { job })).body.result;',
	'node.on("a", (b) => b.term); node.send(peer, "a", { id }); node.send(peer, type, body);',
	'node.on("a", (b) => ({ ...b.term })); (await node.call(peer, "a", { id, ...state })).body.any;',
	'// node.sned()\nuse("node.sned()", { node: 1 }.node.sned, other.node.sned); node.after(1, node.log);',
];

describe.each(["main.js", "main.ts"])("in %s", (path) => {
	test.each(slips)("%s has one warning", (code, warning) => {
		expect(describeWarnings({ [path]: inMain(code) })).toEqual([expect.stringMatching(warning)]);
	});

	test.each(correctCode)("%s has none", (code) => {
		expect(check({ [path]: inMain(code) })).toEqual({ warnings: [], unchecked: [] });
	});
});

test("every member of the type definitions is accepted, and suggested for a misspelling", () => {
	for (const [type, members] of api) {
		expect(members.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(foreignNames[type] ?? {})));
		const warningsFor = (name: string) => describeWarnings({ "a.ts": `function f(a: ${type}) { a.${name}; }` });
		for (const { name } of members) {
			expect(warningsFor(name)).toEqual([]);
			expect(warningsFor(name.toUpperCase())).toEqual([expect.stringContaining(`a.${name}?`)]);
		}
	}
});

test.each([
	"export default (n) => n.sned();",
	"const main = function (n) { n.sned(); }; export default main;",
	"function main(n) { n.sned(); } export { main as default };",
	"module.exports = ({ disk }) => disk.sned();",
	'/** @param {import("quorate").Node} n */\nexport function helper(n) { n.sned(); }',
	'import type { Node as N } from "quorate"; class A { constructor(private n: N) {} f() { this.n!.sned(); } }',
	'function f(n?: import("quorate").Node) { try {} catch (error: unknown) { n.sned(); } }',
])("the node is recognised in %s", (code) => expect(describeWarnings({ "a.ts": code })).toHaveLength(1));

test.each([
	"interface Message { text: string } function f(m: Message) { m.text; }",
	'import { Node } from "./maelstrom"; function f(node: Node) { node.reply(); }',
	'const node = require("./maelstrom"); node.reply();',
	"export default (node: any) => node.extra; function f<Timer>(t: Timer) { t.stop(); }",
	"export default (node) => (node as any).extra;",
])("the program's own types are left alone in %s", (code) => expect(describeWarnings({ "a.ts": code })).toEqual([]));

test("arguments are followed into other files, whose default export is no main function", () => {
	const { warnings } = check({
		"main.js": 'import count, { start as go } from "./lib/a"; export default (n) => go(n, count([]));',
		"lib/a.js": "export default (node) => node.length;\r\nexport function start(n) {\r\n  n.sned();\r\n}",
	});
	expect(warnings).toMatchObject([{ path: "lib/a.js", line: 3, column: 5 }]);
});

test("syntax that the parser does not know is reported as unchecked, and the rest is checked", () => {
	const code = inMain("const isLeaf = (node): node is Leaf => node.left;\nf();\nnode.sned();");
	expect(check({ "a.ts": code })).toMatchObject({ warnings: [{ line: 6 }], unchecked: [{ line: 4 }] });
});

test("long chains, cycles and many slips are bounded", () => {
	const chain = Array.from({ length: 300 }, (_, index) => `const a${index} = a${index + 1} ?? a${index + 2};`);
	const code = `${chain.join("")} const a300 = a0, a301 = a0; a0.x; ${"node.sned();".repeat(60)}`;
	expect(check({ "a.js": inMain(code) }).warnings).toHaveLength(50);
});

describe("a reply to the judge of an exercise", () => {
	const judges = ["exercise-election-judge", "exercise-register-judge"];
	const warningsOf = (code: string): readonly string[] => describeWarnings({ "a.js": inMain(code) }, judges);

	test.each([
		[
			'node.on("read", () => ({ val }));',
			/^val: The judge reads the field “value” from your reply to “read”. Did you mean value\?$/,
		],
		['node.on("read", () => { if (a) return { value }; return { valeu: 1 }; });', /^valeu: /],
		['const f = async () => (a ? b : { vale }); node.on("read", async () => await f());', /^vale: /],
		['node.on("read", () => ({ data }));', /^"read": .* This handler never returns it.$/],
		['node.on("read", () => { values.get(key); });', /never returns it/],
		['node.on("status", () => ({ leader, currentTerm }));', /^"status": .* “term” .* never returns it/],
	])("gets a warning in %s", (code, warning) => expect(warningsOf(code)).toEqual([expect.stringMatching(warning)]));

	test.each([
		'node.on("read", () => ({ value, values }));',
		'node.on("read", () => ({ ...entry, val }));',
		'node.on("read", () => ({ [name]: 1 }));',
		'node.on("read", () => (a ? entries.get(key) : {}));',
		'node.on("read", handlers.get(1));',
		'node.on("get", () => ({ val }));',
		'function f() { return a ? f() : { value }; } node.on("read", f);',
		'node.on("status", () => (a ? { leader: true, term } : { leader: false, team }));',
		'if (a) node.on("status", () => ({ leader: false })); else node.on("status", () => ({ leader, term }));',
		'node.on("read", ({ all }) => (all ? { values } : { value })); node.call(peer, "read", { all: true });',
		'emitter.on("read", () => ({ val }));',
	])("gets no warning in %s", (code) => expect(warningsOf(code)).toEqual([]));

	test("is not checked in a lab without that judge, or with several programs", () => {
		const code = inMain('node.on("read", () => ({ val }));');
		expect(describeWarnings({ "a.js": code }, ["exercise-visitor"])).toEqual([]);
		const options = { api, mainPaths: ["a.js", "b.js"], services: judges };
		expect(findWarnings(new Map([["a.js", code]]), options).warnings).toEqual([]);
	});
});
