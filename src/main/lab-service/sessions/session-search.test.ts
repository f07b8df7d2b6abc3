import { expect, test } from "vitest";
import { matchSession, type SearchedSession } from "./session-search.ts";

const session: SearchedSession = {
	session: "Week 3",
	title: "One computer",
	fileNames: ["Übung-rack.quorate"],
	notes: [
		{ text: "a2 crashes", branch: 0, atUs: 5 },
		{ text: "a3 takes over from a2", branch: 1, atUs: 9 },
		{ text: `${"before ".repeat(100)}needle ${"after ".repeat(100)}`, branch: 0, atUs: null },
	],
};

test.each([
	["week 3", {}],
	["COMPUTER", {}],
	["ubung rack", { fileName: "Übung-rack.quorate" }],
	["Übung-rack.quorate", { fileName: "Übung-rack.quorate" }],
	["a2 takes", { note: session.notes[1] }],
	["week crash", { note: session.notes[0] }],
	["crashes over", { note: session.notes[0] }],
])("“%s” finds the session, and says why", (query, reason) => {
	expect(matchSession(session, query)).toEqual({ session: "Week 3", ...reason });
});

test.each(["week zebra", "", ".*"])("“%s” finds nothing", (query) => {
	expect(matchSession(session, query)).toBeUndefined();
});

test("a long note is cut around the word", () => {
	expect(matchSession(session, "needle")?.note?.text).toMatch(/^….{1,60}needle.{1,140}…$/);
});
