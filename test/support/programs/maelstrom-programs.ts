/** Source files of small programs for the tests of `quorate test`. */

const broadcast = (forward: string): string => `export default function (node) {
	const seen = new Set();
	node.on("topology", () => {});
	node.on("broadcast", ({ message }) => {
		seen.add(message);
		node.peers.forEach(async (peer) => { ${forward} });
	});
	node.on("gossip", ({ message }) => void seen.add(message));
	node.on("read", () => ({ messages: [...seen] }));
}`;

/** A program for Maelstrom's own protocol, which passes each request on to a service. */
const proxy = (service: string, toRequest = "body", toReply = "body"): string => `const waiting = new Map();
let lastId = 0;
require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
	const { src, dest, body } = JSON.parse(line);
	const send = (to, body) => console.log(JSON.stringify({ src: dest, dest: to, body }));
	if (body.type === "init") return send(src, { type: "init_ok", in_reply_to: body.msg_id });
	const request = waiting.get(body.in_reply_to);
	if (request) return send(request.src, { ...${toReply}, in_reply_to: request.id });
	waiting.set(++lastId, { src, id: body.msg_id });
	send("${service}", { ...${toRequest}, msg_id: lastId });
});`;

export const programs: { readonly [file: string]: string } = {
	"broadcast.js": broadcast('while (!(await node.call(peer, "gossip", { message })).ok);'),
	"no-retries.js": broadcast('node.send(peer, "gossip", { message });'),
	"gossip.ts": `import type { Node } from "quorate";
export default function (node: Node): void {
	const seen = new Set<number>();
	node.on("broadcast", ({ message }) => void seen.add(message));
	node.on("gossip", ({ messages }) => messages.forEach((message: number) => seen.add(message)));
	node.on("read", () => ({ messages: [...seen] }));
	node.every("100ms", () => node.peers.forEach((peer) => node.send(peer, "gossip", { messages: [...seen] })));
}`,
	"counter.js": `export default function (node) {
	let id = 0;
	node.on("generate", () => ({ id: id++ }));
}`,
	"lin-kv-proxy.js": proxy("lin-kv"),
	"seq-kv-proxy.js": proxy("seq-kv"),
	"timestamps.js": proxy("lin-tso", '{ type: "ts" }', '{ type: "generate_ok", id: body.ts }'),
	"throws.js": `export default function (node) {
	node.on("echo", () => {
		node.log("\\u001b[2Jabout to fail");
		throw new Error("\\u001b]0;broken\\u0007\\u009b");
	});
}`,
	"flood.js": `export default function (node) {
	node.on("echo", ({ echo }) => ({ echo }));
	node.on("ball", (_, { from }) => node.send(from, "ball"));
	node.send(node.peers[0], "ball");
}`,
};
