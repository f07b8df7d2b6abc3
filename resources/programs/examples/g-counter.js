#!/usr/bin/env node
// A grow-only counter for Maelstrom's g-counter workload. Each node counts its own additions and gossips all counts that it knows.
const readline = require("node:readline");

let self;
let peers = [];
const counts = {};

function send(dest, body) {
	console.log(JSON.stringify({ src: self, dest, body }));
}

// A handler returns the fields of its reply.
const handlers = {
	init({ node_id, node_ids }) {
		self = node_id;
		peers = node_ids.filter((id) => id !== self);
	},
	add({ delta }) {
		counts[self] = (counts[self] ?? 0) + delta;
	},
	read() {
		return { value: Object.values(counts).reduce((sum, count) => sum + count, 0) };
	},
	gossip(body) {
		for (const [id, count] of Object.entries(body.counts)) counts[id] = Math.max(counts[id] ?? 0, count);
	},
};

readline.createInterface({ input: process.stdin }).on("line", (line) => {
	const { src, body } = JSON.parse(line);
	const fields = handlers[body.type](body);
	if (body.msg_id !== undefined) send(src, { ...fields, type: `${body.type}_ok`, in_reply_to: body.msg_id });
});

setInterval(() => {
	for (const peer of peers) send(peer, { type: "gossip", counts });
}, 500);
