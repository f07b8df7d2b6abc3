/** A library lab whose three programs count and share numbers. n3 fails on the third. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const program = `export default async function (node) {
	const seen = (await node.disk.get("seen")) ?? [];
	node.show(() => ({ seen }));
	node.on("share", ({ value }) => {
		node.log("got", value);
		if (node.id === "n3" && value === 3) throw new Error("three is too many");
		seen.push(value);
		return {};
	});
	if (node.id !== "n1") return;
	node.every("100ms", () => {
		seen.push(seen.length + 1);
		for (const peer of node.peers) node.call(peer, "share", { value: seen.length }, "50ms");
	});
}
`;

const lab = `id: sharing
title: Sharing
shows: Programs share numbers.
duration: 1s
nodes:
  - name: n{n}
    count: 3
    role: server
    services:
      - service: ./share.js
links:
  - between: [n*, n*]
    latency: 10ms
`;

export function writeSteppedLab(library: string): void {
	const folder = join(library, "labs", "sharing");
	mkdirSync(folder, { recursive: true });
	writeFileSync(join(folder, "lab.yaml"), lab);
	writeFileSync(join(folder, "share.js"), program);
}
