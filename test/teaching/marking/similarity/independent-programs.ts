// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are source code
/**
 * Makes up independent solutions of three exercises. They are as alike as a class's: all begin with the starter code,
 * most follow the lesson's hints and prefer the same names and idioms, and some are wrong or unfinished.
 */
import type { Choices } from "./choices.ts";

const programOf = (...statements: readonly string[]): string => `/** @param {import("quorate").Node} node */
export default async function (node) {
${statements.filter((statement) => statement !== "").join("\n\n")}
}
`;

function asyncFunction(c: Choices, [name, parameters]: readonly [string, string], body: string): string {
	return c.chance(0.75)
		? `async function ${name}(${parameters}) {\n${body}\n}`
		: `const ${name} = async (${parameters}) => {\n${body}\n};`;
}

function forEach(c: Choices, [item, list]: readonly [string, string], body: string): string {
	return c.usual(
		`for (const ${item} of ${list}) {\n${body}\n}`,
		`${list}.forEach((${item}) => {\n${body}\n});`,
		`for (let i = 0; i < ${list}.length; i++) {\nconst ${item} = ${list}[i];\n${body}\n}`,
	);
}

function chargeOnce(c: Choices, { key, payment }: { readonly key: string; readonly payment: string }): string {
	const saved = c.usual("saved", "stored", "record", "old");
	const storesReceipt = c.chance(0.35);
	const guard = storesReceipt
		? `const ${saved} = await node.disk.get(${key});\nif (${c.usual(`${saved} !== undefined`, saved, `${saved} != null`)}) return ${c.usual(saved, `{ receipt: ${saved}.receipt }`, `{ receipt: ${saved}.receipt ?? null }`)};`
		: c.usual(
				`if (await node.disk.get(${key})) return { receipt: null };`,
				`const ${saved} = await node.disk.get(${key});\nif (${c.usual(saved, `${saved} !== undefined`)}) {\nreturn { receipt: null };\n}`,
				`if ((await node.disk.get(${key})) !== undefined) return { receipt: null };`,
				`if ((await node.disk.keys()).includes(${key})) return { receipt: null };`,
			);
	const marker = storesReceipt
		? c.usual("{ receipt: null }", '{ status: "pending", receipt: null }')
		: c.usual("true", '"started"', "1", "{ amount }");
	const record = `await node.disk.put(${key}, ${marker});${c.maybe(0.9, "\nawait node.disk.sync();")}`;
	const call = `const result = await node.call("bank", "charge", ${payment}, ${c.usual('"500ms"', '"400ms"', "1000")});`;
	const receipt = c.chance(0.8) ? "result.ok ? result.body.receipt : null" : "result.body?.receipt ?? null";
	const sync = c.maybe(0.7, "await node.disk.sync();\n");
	const reply = storesReceipt
		? c.usual(
				`const answer = { receipt: ${receipt} };\nawait node.disk.put(${key}, answer);\n${sync}return answer;`,
				`const receipt = ${receipt};\nawait node.disk.put(${key}, { receipt });\n${sync}return { receipt };`,
				`if (!result.ok) return { receipt: null };\nawait node.disk.put(${key}, result.body);\n${sync}return result.body;`,
			)
		: c.usual(
				`return { receipt: ${receipt} };`,
				"if (result.ok) {\nreturn { receipt: result.body.receipt };\n}\nreturn { receipt: null };",
				"if (!result.ok) return { receipt: null };\nreturn { receipt: result.body.receipt };",
			);
	return `${c.maybe(0.9, `${guard}\n${record}\n`)}charges++;\n${call}\n${reply}`;
}

function atMostOnce(c: Choices): string {
	const map = c.usual("answers", "payments", "seen", "pending", "cache");
	const key = c.usual("key", "id", "paymentId");
	const promise = c.usual("promise", "answer", "p");
	const helper = c.usual("charge", "pay", "handlePayment", "process");
	const isMap = c.chance(0.75);
	const get = isMap ? `${map}.get(${key})` : `${map}[${key}]`;
	const has = isMap ? `${map}.has(${key})` : c.usual(get, `(${key} in ${map})`);
	const set = (value: string): string => (isMap ? `${map}.set(${key}, ${value});` : `${get} = ${value};`);
	const fields = "{ customer, number, amount }";
	const body = chargeOnce(c, { key, payment: fields });
	const parameters = c.usual(
		`${key}, customer, number, amount`,
		`${key}, ${fields}`,
		`customer, number, amount, ${key}`,
	);
	const isInline = c.chance(0.3);
	const start = isInline ? `(async () => {\n${body}\n})()` : `${helper}(${parameters})`;
	const remember = c.usual(
		`if (${has}) return ${get};\nconst ${promise} = ${start};\n${set(promise)}\nreturn ${c.maybe(0.3, "await ")}${promise};`,
		`if (!${has}) {\n${set(start)}\n}\nreturn ${c.maybe(0.3, "await ")}${get};`,
		`let ${promise} = ${get};\nif (${c.usual(`!${promise}`, `${promise} === undefined`)}) {\n${promise} = ${start};\n${set(promise)}\n}\nreturn ${promise};`,
		`if (${has}) return ${get};\nconst ${promise} = await ${start};\n${set(promise)}\nreturn ${promise};`,
	);
	const keyValue = c.usual(
		`\`\${customer}${c.usual(":", "-", "/")}\${number}\``,
		`customer + "${c.usual(":", "-", "_")}" + number`,
		"customer + number",
		"JSON.stringify([customer, number])",
	);
	const size = isMap ? `${map}.size` : `Object.keys(${map}).length`;
	return programOf(
		`let charges = 0;\nconst ${map} = ${isMap ? "new Map()" : "{}"};`,
		isInline ? "" : asyncFunction(c, [helper, parameters], body),
		`node.on("pay", ${c.maybe(0.8, "async ")}(${fields}) => {\n${c.maybe(0.3, `// ${c.any(["Repeated?", "check if we saw it", "one promise per payment", "dedupe"])}\n`)}const ${key} = ${keyValue};\n${remember}\n});`.replace(
			/"pay", \((?=[\s\S]*(= await [\w(]|return await))/,
			'"pay", async (',
		),
		`node.show(() => (${c.usual("{ charges }", `{ charges, known: ${size} }`)}));`,
	);
}

function broadcast(c: Choices): string {
	const type = `"${c.usual("gossip", "forward", "share", "replicate")}"`;
	const peer = c.usual("peer", "p", "other");
	const helper = c.usual("sendTo", "deliver", "retry", "push");
	const reply = c.usual("reply", "result", "res");
	const time = (): string => `"${c.usual(500, 200, 100, 1000)}ms"`;
	const toPeers = (body: string): string => forEach(c, [peer, "node.peers"], body);
	const handlers = (spread: string, receive: string): readonly string[] => [
		`node.on("broadcast", ({ message }) => {\nmessages.add(message);\n${spread}\nreturn {};\n});`,
		`node.on(${type}, ${receive});`,
	];
	const receiveOne = (spread: string): string =>
		c.usual(
			"({ message }) => {\nmessages.add(message);\nreturn {};\n}",
			`({ message }) => {\nif (!messages.has(message)) {\nmessages.add(message);\n${spread}\n}\nreturn {};\n}`,
			`({ message }) => {\nif (messages.has(message)) return {};\nmessages.add(message);\n${spread}\nreturn {};\n}`,
			"(body) => {\nmessages.add(body.message);\nreturn {};\n}",
		);
	const retrying = (): readonly string[] => {
		const call = `await node.call(${peer}, ${type}, { message }${c.maybe(0.8, `, ${time()}`)})`;
		const pause = c.maybe(0.4, `await node.sleep(${time()});\n`);
		const loop = c.usual(
			`while (true) {\nconst ${reply} = ${call};\nif (${reply}.ok) ${c.usual("return", "break")};\n${pause}}`,
			`let done = false;\nwhile (!done) {\nconst ${reply} = ${call};\n${c.usual(`done = ${reply}.ok;`, `if (${reply}.ok) done = true;`)}\n${pause}}`,
			`const ${reply} = ${call};\nif (!${reply}.ok) ${c.usual(`${helper}(${peer}, message)`, `node.after(${time()}, () => ${helper}(${peer}, message))`)};`,
			`for (let tries = 0; tries < 10; tries++) {\nconst ${reply} = ${call};\nif (${reply}.ok) return;\n${pause}}`,
		);
		const spread = toPeers(`${helper}(${peer}, message);`);
		return [asyncFunction(c, [helper, `${peer}, message`], loop), ...handlers(spread, receiveOne(spread))];
	};
	const periodic = (): readonly string[] => [
		`node.every(${time()}, () => {\n${toPeers(`node.send(${peer}, ${type}, { messages: ${c.usual("[...messages]", "Array.from(messages)")} });`)}\n});`,
		...handlers(
			"",
			c.usual(
				`(body) => {\n${forEach(c, ["m", "body.messages"], "messages.add(m);")}\n}`,
				`({ messages: theirs }) => {\n${forEach(c, ["m", "theirs"], "messages.add(m);")}\n}`,
			),
		),
	];
	const once = (): readonly string[] => {
		const spread = toPeers(`node.send(${peer}, ${type}, { message });`);
		return handlers(spread, receiveOne(spread));
	};
	return programOf(
		"const messages = new Set();",
		...c.usual(retrying, periodic, once)(),
		'node.on("read", () => ({ messages: [...messages] }));',
		"node.show(() => ({ messages: [...messages] }));",
	);
}

function loadBalancer(c: Choices): string {
	const backend = c.usual("backend", "b", "server");
	const set = c.usual("healthy", "alive", "up");
	const next = c.usual("next", "index", "counter", "turn");
	const health = c.usual(
		{
			create: "new Set(backends)",
			update: c.usual(
				`if (reply.ok) ${set}.add(${backend});\nelse ${set}.delete(${backend});`,
				`if (!reply.ok) {\n${set}.delete(${backend});\n} else {\n${set}.add(${backend});\n}`,
			),
			isUp: `${set}.has(${backend})`,
			fail: `${set}.delete(${backend});`,
		},
		{
			create: c.usual("Object.fromEntries(backends.map((b) => [b, true]))", "{}"),
			update: `${set}[${backend}] = reply.ok;`,
			isUp: c.usual(`${set}[${backend}]`, `${set}[${backend}] !== false`),
			fail: `${set}[${backend}] = false;`,
		},
		{
			create: "new Map(backends.map((b) => [b, true]))",
			update: `${set}.set(${backend}, reply.ok);`,
			isUp: `${set}.get(${backend})`,
			fail: `${set}.set(${backend}, false);`,
		},
	);
	const check = `const reply = await node.call(${backend}, "health", {}, "${c.usual(100, 50, 200)}ms");\n${health.update}`;
	const interval = `"${c.usual(500, 200, 400)}ms"`;
	const checking = c.usual(
		`node.every(${interval}, async () => {\nfor (const ${backend} of backends) {\n${check}\n}\n});`,
		`${asyncFunction(c, ["check", backend], check)}\n\nnode.every(${interval}, () => {\n${forEach(c, [backend, "backends"], `check(${backend});`)}\n});`,
		`node.every(${interval}, () => {\nbackends.forEach(async (${backend}) => {\n${check}\n});\n});`,
		`node.every(${interval}, async () => {\nawait Promise.all(backends.map(async (${backend}) => {\n${check}\n}));\n});`,
	);
	const take = (list: string): string =>
		c.usual(
			`const ${backend} = ${list}[${next}++ % ${list}.length];`,
			`const ${backend} = ${list}[${next} % ${list}.length];\n${next}++;`,
			`${next} = (${next} + 1) % ${list}.length;\nconst ${backend} = ${list}[${next}];`,
			`const ${backend} = ${list}[Math.floor(node.random() * ${list}.length)];`,
		);
	const failure = 'throw node.error(11, "the backend did not answer");';
	const select = c.usual(
		`const list = backends.filter((${backend}) => ${health.isUp});\n${c.usual("if (list.length === 0) break;\n", `if (!list.length) ${failure}\n`, "")}${take("list")}`,
		`${take("backends")}\nif (!(${health.isUp})) continue;`,
	);
	const limit = c.usual("backends.length", "3", "backends.length * 2");
	const loop = c.usual(`for (let i = 0; i < ${limit}; i++) {`, `let tries = 0;\nwhile (tries < ${limit}) {\ntries++;`);
	const work = `const reply = await node.call(${backend}, "work", { id }, "100ms");\nif (reply.ok) return { result: reply.body.result };`;
	return programOf(
		`const { backends } = node.config;\nconst ${set} = ${health.create};\nlet ${next} = 0;`,
		c.maybe(0.92, checking),
		`node.on("request", async ({ id }) => {\n${loop}\n${select}\n${work}\n${c.maybe(0.6, health.fail)}\n}\n${failure}\n});`,
		`node.show(() => (${c.usual("{ backends }", `{ backends, ${next} }`, `{ ${set} }`)}));`,
	);
}

export const programWriters = { "at-most-once": atMostOnce, broadcast, "load-balancer": loadBalancer } as const;
