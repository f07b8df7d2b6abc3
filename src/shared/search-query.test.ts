import { describe, expect, test } from "vitest";
import { tinyPlan } from "../../test/support/tiny-plan.ts";
import { completeSearch, isMistake, matches, parseSearch, type SearchableEvent, type SearchQuery } from "./search-query.ts";

const idle = { services: [] };
const plan = tinyPlan({ nodes: { crowd: idle, "web-1": idle, "web-2": idle, "web-3": idle }, links: [{ a: "crowd", b: "web-1" }] }, new Map());

function parse(line: string): SearchQuery {
	const query = parseSearch(line, plan);
	if (isMistake(query)) throw new Error(query.said);
	return query;
}

const delivered: SearchableEvent = { kind: "messageDelivered", node: 3, peer: 0, atUs: 6_000_000, text: "crowd#4 reaches web-3: http.response 503" };

describe("search queries", () => {
	test("terms are combined with AND", () => {
		const query = parse("node=web-3 kind=message text~/50[0-9]/");
		expect(matches(query, delivered)).toBe(true);
		expect(matches(query, { ...delivered, kind: "logLine" })).toBe(false);
		expect(matches(query, { ...delivered, text: "200" })).toBe(false);
		expect(matches(query, { ...delivered, node: 2, peer: 1 })).toBe(false);
	});

	test("accepts && between terms", () => {
		expect(matches(parse("node=web-3 && text=/50./"), delivered)).toBe(true);
	});

	test("matches a message by sender or receiver", () => {
		expect(matches(parse("node=crowd"), delivered)).toBe(true);
	});

	test("accepts globs, lists, kind families and times", () => {
		expect(parse("node=web-*").nodes).toEqual([1, 2, 3]);
		expect(parse("node=web-1,web-2").nodes).toEqual([1, 2]);
		expect(parse("kind=drop").kinds).toEqual(["messageDropped"]);
		expect(parse("at>=2s at<5s")).toMatchObject({ fromUs: 2_000_000, toUs: 5_000_000 });
	});

	test("a bare word is a literal, case-insensitive text match", () => {
		expect(matches(parse("HTTP.response"), delivered)).toBe(true);
		expect(matches(parse("http.x*"), delivered)).toBe(false);
		expect(matches(parse('"reaches web-3"'), delivered)).toBe(true);
	});

	test("an empty query matches everything", () => {
		expect(parse("  ").isEmpty).toBe(true);
		expect(matches(parse(""), delivered)).toBe(true);
	});

	test.each([
		["node=nobody", 0, /node not found: nobody/],
		["kind=zz", 0, /unknown kind of event/],
		["kind=drop colour=red", 10, /unknown field colour/],
		["text~/(/", 0, /invalid pattern/],
		["at>=6", 0, /not a time/],
	])("%s is rejected with an explanation", (line, at, pattern) => {
		const error = parseSearch(line, plan);
		expect(isMistake(error)).toBe(true);
		expect(error).toMatchObject({ at });
		expect(isMistake(error) ? error.said : "").toMatch(pattern);
	});

	test("completes the last term", () => {
		expect(completeSearch("kind=drop node=web-", plan)).toEqual(["kind=drop node=web-1", "kind=drop node=web-2", "kind=drop node=web-3"]);
		expect(completeSearch("k", plan)).toEqual(["kind="]);
	});
});

test("accepts typographic characters pasted from a document", () => {
	expect(parseSearch("node=web\u20113 “status 503”", plan)).toEqual(parseSearch('node=web-3 "status 503"', plan));
});
