import { expect, test } from "vitest";
import { overlapArea } from "../../../../drawing/geometry/boxes.ts";
import { placeLabels, shortName } from "./message-labels.ts";

test("a label is the message's name in words, without its service", () => {
	expect(["raft.voteReply", "broadcast_ok"].map(shortName)).toEqual(["vote reply", "broadcast reply"]);
});

test("on a crowded link, labels cover neither each other nor a node, and the oldest message keeps its label", () => {
	const node = { left: 0, top: -40, right: 60, bottom: 0 };
	const messages = Array.from({ length: 40 }, (_, i) => ({ text: `m${i}`, at: { x: i * 5, y: 0 }, widthPx: 50 }));
	const labels = placeLabels(messages, [node], 8);
	expect(labels[0]?.text).toBe("m0");
	expect(labels.length).toBeGreaterThan(3);
	const boxes = [node, ...labels.map(({ box }) => box)];
	for (const [index, box] of boxes.entries())
		for (const other of boxes.slice(0, index)) expect(overlapArea(box, other)).toBe(0);
});

test("a message is labelled with the words of its name, without its service", () => {
	expect(["gossip.nextRound", "raft.preVoteReply"].map(shortName)).toEqual(["next round", "pre-vote reply"]);
});
