import { expect, test } from "vitest";
import { anomalyFigure } from "./report-anomaly.ts";

const transaction = {
	name: "T1",
	client: "<b>",
	server: "n0",
	calledUs: 10,
	answeredUs: null,
	outcome: "unknown",
	operations: [{ kind: "read", key: 1, value: ["<i>"] }, { omittedCount: 2 }],
};
const from = { transaction: 0, operation: 0 };
const edge = { kind: "wr", key: 1, from, to: { transaction: 1, operation: 0 }, sentence: "T2 read <b>." };
const anomaly = {
	name: "G1a",
	title: "<i>",
	transactions: [transaction, { ...transaction, name: "T2" }],
	edges: [edge],
	marked: [],
	conclusion: "So <b>.",
};

test("a stored anomaly becomes a drawing and its sentences, with its texts escaped", () => {
	const html = anomalyFigure({ id: "c", ok: false, anomaly }, 0);
	expect(html).toContain("<svg");
	expect(html).toContain("<ol><li>T2 read &lt;b&gt;.</li></ol><p>So &lt;b&gt;.</p>");
	expect(html).not.toMatch(/<[bi]>/);
});

test.each([
	["a missing transaction", { transaction: 2, operation: null }],
	["a missing operation", { transaction: 1, operation: 2 }],
	["a gap", { transaction: 1, operation: 1 }],
	["its own transaction", from],
])("a stored anomaly with an edge to %s is left out", (_, to) => {
	expect(anomalyFigure({ id: "c", ok: false, anomaly: { ...anomaly, edges: [{ ...edge, to }] } }, 0)).toBe("");
});
