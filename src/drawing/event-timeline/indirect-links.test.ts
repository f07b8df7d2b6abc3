import { describe, expect, test } from "vitest";
import { findIndirectLinks, type PathMessage } from "./indirect-links.ts";

const message = (from: number, to: number, sentIndex: number, endIndex: number): PathMessage => ({
	from,
	to,
	sentIndex,
	endIndex,
	fate: endIndex < 0 ? "underWay" : "delivered",
});
const linksWithHiddenLanes = (hidden: readonly number[], messages: readonly PathMessage[]): readonly string[] =>
	findIndirectLinks(messages, (node) => !hidden.includes(node)).map(
		({ first, last }) => `${first.from}@${first.sentIndex} ${last.to}@${last.endIndex}`,
	);

describe("with a lane hidden", () => {
	const relayed = [message(0, 1, 0, 3), message(1, 2, 5, 8)];

	test("a path through the hidden lane becomes one link between visible lanes", () => {
		expect(linksWithHiddenLanes([1], relayed)).toEqual(["0@0 2@8"]);
		expect(linksWithHiddenLanes([], relayed)).toEqual([]);
	});

	test("a message sent before the incoming one arrived creates no link", () => {
		expect(linksWithHiddenLanes([1], [message(0, 1, 0, 6), message(1, 2, 5, 8)])).toEqual([]);
	});

	test("a path through several hidden lanes is one link", () => {
		expect(linksWithHiddenLanes([1, 2], [message(0, 1, 0, 1), message(1, 2, 2, 3), message(2, 3, 4, 5)])).toEqual([
			"0@0 3@5",
		]);
	});

	test("only the latest message per origin is linked, once per receiver", () => {
		const repeatedMessages = [message(0, 1, 0, 1), message(0, 1, 2, 3), message(1, 2, 4, 5), message(1, 2, 6, 7)];
		expect(linksWithHiddenLanes([1], repeatedMessages)).toEqual(["0@2 2@5"]);
	});

	test("round trips, lost messages and in-flight messages create no link", () => {
		expect(linksWithHiddenLanes([1], [message(0, 1, 0, 1), message(1, 0, 2, 3)])).toEqual([]);
		expect(linksWithHiddenLanes([1], [message(0, 1, 0, -1), message(1, 2, 2, 3)])).toEqual([]);
		const lost = { ...message(0, 1, 0, 1), fate: "lost" };
		expect(linksWithHiddenLanes([1], [lost, message(1, 2, 2, 3)])).toEqual([]);
		expect(linksWithHiddenLanes([1], [message(0, 1, 0, 1), { ...message(1, 2, 2, 3), fate: "lost" }])).toEqual([]);
	});
});
