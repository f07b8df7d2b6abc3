import { expect, test } from "vitest";
import { callHistoryFigure } from "./report-call-history.ts";

const call = { client: "a", label: "read <b>", calledUs: 10, answeredUs: 20, isConflicting: true };
const history = { key: "<i>", fromUs: 0, toUs: 30, omittedCount: 0, calls: [call] };

test("a stored history becomes a drawing and a list, with its texts escaped", () => {
	const html = callHistoryFigure({ id: "c", ok: false, history }, 0);
	expect(html).toContain("<svg");
	expect(html).toContain("<li>a: read &lt;b&gt;; sent at 0.000010s, answered at 0.000020s</li>");
	expect(html).not.toMatch(/<[bi]>/);
});

test("a missing or malformed history is left out", () => {
	expect(callHistoryFigure({ id: "c", ok: false }, 0)).toBe("");
	expect(
		callHistoryFigure({ id: "c", ok: false, history: { ...history, calls: [{ ...call, calledUs: "soon" }] } }, 0),
	).toBe("");
});
