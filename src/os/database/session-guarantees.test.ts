import { expect, test } from "vitest";
import { answerReceived, requestSent } from "../store/fact-names.ts";
import { entryAppended } from "./fact-names.ts";
import { SessionGuarantee } from "./session-guarantees.ts";

/**
 * The first violation in a history of one key. `ann w1` sends a write of 1, and `ann +1` acknowledges it. `ann r` sends a
 * read, and `ann =1` answers it; `ann =` answers that there is no value. `a1 e1` appends an entry that writes 1.
 */
function judge(source: "write" | "read", history: string): string | null {
	const fold = new SessionGuarantee(source);
	const results = history.split(", ").map((step) => {
		const [node = "", [kind, ...digits] = ""] = step.split(" ");
		const value = digits.join("") || null;
		if (kind === "e") return fold.onFact({ node, name: entryAppended, atUs: 0, value: { about: "x", value } });
		const id = kind === "w" || kind === "+" ? `write ${value}` : "read";
		if (kind === "+" || kind === "=")
			return fold.onFact({ node, name: answerReceived, atUs: 0, value: { id, value, succeeded: true } });
		const operation = { kind: kind === "w" ? "write" : "read", value };
		return fold.onFact({ node, name: requestSent, atUs: 0, value: { id, key: "x", operation } });
	});
	return results.find((result) => result !== null) ?? null;
}

test.each([
	["ann w1, ann +1, ann r, ann =", "ann wrote “1” to x, and then read no value"],
	["bob w1, bob +1, ann w2, ann +2, ann r, ann =1", "ann wrote “2” to x, and then read the older value “1”"],
	["ann w1, ann +1, bob w2, bob +2, ann r, ann =2", null],
	["bob w1, ann w2, bob +1, ann +2, ann r, ann =1", null],
	["bob w1, ann w2, ann +2, ann r, ann =1", null],
	["ann w1, ann r, ann +1, ann =", null],
	["ann w1, ann +1, bob r, bob =", null],
	["bob w1, bob +1, ann w2, ann +2, bob w1, ann r, ann =1", null],
	["ann w1, a1 e1, ann w2, ann +2, ann r, ann =1", "ann wrote “2” to x, and then read the older value “1”"],
	["ann w1, a1 e1, ann w2, ann +2, a2 e1, ann r, ann =1", null],
])("reading one's own writes in %s: %s", (history, violation) => {
	expect(judge("write", history)).toBe(violation);
});

test.each([
	["bob w1, ann r, ann =1, ann r, ann =", "ann read “1” from x, and then read no value"],
	["bob w1, bob +1, bob w2, ann r, ann =2, ann r, ann =1", "ann read “2” from x, and then read the older value “1”"],
	["bob w1, bob +1, bob w2, bob +2, ann r, ann =1, ann r, ann =1", null],
	["bob w1, bob +1, bob w2, ann r, ann =2, cid r, cid =1", null],
	["ann w1, ann +1, ann r, ann =", null],
	["bob w1, a1 e1, bob w2, ann r, ann =2, ann r, ann =1", "ann read “2” from x, and then read the older value “1”"],
])("monotonic reads in %s: %s", (history, violation) => {
	expect(judge("read", history)).toBe(violation);
});
