import { describe, expect, test } from "vitest";
import { tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import {
	completeSearch,
	isSearchError,
	matchesSearch,
	parseSearch,
	type SearchableEvent,
	type SearchQuery,
} from "./search-query.ts";

const emptyNode = { services: [] };
const plan = tinyPlan(
	{
		nodes: { crowd: emptyNode, "web-1": emptyNode, "web-2": emptyNode, "web-3": emptyNode },
		links: [{ a: "crowd", b: "web-1" }],
	},
	new Map(),
);

function parse(line: string): SearchQuery {
	const query = parseSearch(line, plan);
	if (isSearchError(query)) throw new Error(query.message);
	return query;
}

const delivered: SearchableEvent = {
	kind: "messageDelivered",
	node: 3,
	peer: 0,
	atUs: 6_000_000,
	text: "crowd#4 reaches web-3: http.response 503",
};

describe("search queries", () => {
	test("terms are combined with AND", () => {
		const query = parse("node=web-3 kind=message text~/50[0-9]/");
		expect(matchesSearch(query, delivered)).toBe(true);
		expect(matchesSearch(query, { ...delivered, kind: "logLine" })).toBe(false);
		expect(matchesSearch(query, { ...delivered, text: "200" })).toBe(false);
		expect(matchesSearch(query, { ...delivered, node: 2, peer: 1 })).toBe(false);
	});

	test("accepts && between terms", () => {
		expect(matchesSearch(parse("node=web-3 && text=/50./"), delivered)).toBe(true);
	});

	test("matches a message by sender or receiver", () => {
		expect(matchesSearch(parse("node=crowd"), delivered)).toBe(true);
	});

	test("accepts globs, lists, kind families and times", () => {
		expect(parse("node=web-*").nodes).toEqual([1, 2, 3]);
		expect(parse("node=web-1,web-2").nodes).toEqual([1, 2]);
		expect(parse("kind=drop").kinds).toEqual(["messageDropped"]);
		expect(parse("at>=2s at<5s")).toMatchObject({ fromUs: 2_000_000, toUs: 5_000_000 });
	});

	test("a bare word is a literal, case-insensitive text match", () => {
		expect(matchesSearch(parse("HTTP.response"), delivered)).toBe(true);
		expect(matchesSearch(parse("http.x*"), delivered)).toBe(false);
		expect(matchesSearch(parse('"reaches web-3"'), delivered)).toBe(true);
	});

	test("an empty query matches everything", () => {
		expect(parse("  ").isEmpty).toBe(true);
		expect(matchesSearch(parse(""), delivered)).toBe(true);
	});

	test.each([
		["node=nobody", 0, /node not found: nobody/],
		["kind=zz", 0, /unknown kind of event/],
		["kind=drop colour=red", 10, /unknown field colour/],
		["text~/(/", 0, /invalid pattern/],
		["at>=6", 0, /not a time/],
	])("%s is rejected with an explanation", (line, at, pattern) => {
		const error = parseSearch(line, plan);
		expect(isSearchError(error)).toBe(true);
		expect(error).toMatchObject({ at });
		expect(isSearchError(error) ? error.message : "").toMatch(pattern);
	});

	test("completes the last term", () => {
		expect(completeSearch("kind=drop node=web-", plan)).toEqual([
			"kind=drop node=web-1",
			"kind=drop node=web-2",
			"kind=drop node=web-3",
		]);
		expect(completeSearch("k", plan)).toEqual(["kind="]);
	});
});

test("accepts typographic characters pasted from a document", () => {
	expect(parseSearch("node=web\u20113 “status 503”", plan)).toEqual(parseSearch('node=web-3 "status 503"', plan));
});
