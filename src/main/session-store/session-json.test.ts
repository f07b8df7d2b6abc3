import { describe, expect, it } from "vitest";
import { syntheticPlan, syntheticSession } from "../../../test/support/sessions/synthetic-run.ts";
import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import { QuorateError } from "../../shared/errors.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { type ParsedJson, readHeader, readPlan, readVerdicts } from "./session-json.ts";

const currentFormat = 2;

function errorMessageOf(value: unknown): string {
	expect(value).toBeInstanceOf(QuorateError);
	return (value as QuorateError).message;
}

describe("session JSON", () => {
	it("round-trips a plan", () => {
		const plan = syntheticPlan(7);
		expect(readPlan(canonicalJson(plan), currentFormat)).toEqual({ value: plan, unknownFields: [] });
	});

	it("round-trips drive failure rates", () => {
		const [first, ...others] = syntheticPlan(7).nodes as readonly [Plan["nodes"][number], ...Plan["nodes"]];
		const nodes = [{ ...first, disk: { ...first.disk, annualFailures: 0.0365, startFailureRatio: 0.01 } }, ...others];
		expect(readPlan(canonicalJson({ ...syntheticPlan(7), nodes }), currentFormat)).toMatchObject({ value: { nodes } });
	});

	const link = syntheticPlan().links[0] as Plan["links"][number];
	const node = syntheticPlan().nodes[0] as Plan["nodes"][number];
	it.each<[string, object]>([
		["a link to an unknown vertex", { links: [{ ...link, b: 99 }] }],
		["a link with zero latency", { links: [{ ...link, forward: { ...link.forward, floorUs: 0 } }] }],
		["a loss ratio above 1", { links: [{ ...link, backward: { ...link.backward, lossRatio: 1.5 } }] }],
		["an unknown jitter kind", { links: [{ ...link, forward: { ...link.forward, jitter: { kind: "weather" } } }] }],
		["a fractional time", { untilUs: 0.5 }],
		["no nodes", { nodes: [] }],
		["too many nodes", { nodes: Array.from({ length: 1_025 }, () => node) }],
		["a node in an unknown region", { nodes: [{ ...node, region: 4 }] }],
		[
			"a clock that runs backwards",
			{ nodes: [{ ...node, clock: { kind: "linear", offsetUs: 0, driftPpm: -2_000_000 } }] },
		],
	])("rejects a plan with %s", (_, change) => {
		expect(errorMessageOf(readPlan(canonicalJson({ ...syntheticPlan(), ...change }), currentFormat))).toContain("plan");
	});

	it("strips and lists plan fields of a later version", () => {
		const [, ...others] = syntheticPlan().nodes;
		const nodes = [{ ...node, colour: "red", disk: { ...node.disk, brand: "best" } }, ...others];
		const { value, unknownFields } = readPlan(
			canonicalJson({ ...syntheticPlan(), nodes, mood: 1 }),
			currentFormat,
		) as ParsedJson<Plan>;
		expect(value).toEqual(syntheticPlan());
		expect([...unknownFields].sort()).toEqual(["mood", "nodes.0.colour", "nodes.0.disk.brand"]);
	});

	it("still rejects an invalid plan that has fields of a later version", () => {
		expect(
			errorMessageOf(
				readPlan(canonicalJson({ ...syntheticPlan(), mood: 1, links: [{ ...link, a: 99 }] }), currentFormat),
			),
		).toContain("ends nowhere");
	});

	it("rejects unknown fields in format 1", () => {
		expect(errorMessageOf(readPlan(canonicalJson({ ...syntheticPlan(), mood: 1 }), 1))).toContain("mood");
	});

	it("rejects a header with a missing or mistyped field", () => {
		const { header } = syntheticSession();
		expect(readHeader(canonicalJson(header), currentFormat)).toEqual({ value: header, unknownFields: [] });
		for (const key of Object.keys(header)) {
			if (key !== "serviceVersions")
				expect(errorMessageOf(readHeader(canonicalJson({ ...header, [key]: undefined }), currentFormat))).toContain(
					key,
				);
			expect(errorMessageOf(readHeader(canonicalJson({ ...header, [key]: [] }), currentFormat))).toContain(key);
		}
	});

	it("preserves the evidence of check results", () => {
		const verdicts = [{ id: "calm", ok: false, evidence: [{ index: 3, text: "x" }], value: 0.5 }];
		expect(readVerdicts(canonicalJson(verdicts))).toEqual(verdicts);
		expect(errorMessageOf(readVerdicts('[{"id":"calm"}]'))).toContain("ok");
	});

	it("reports invalid JSON without quoting it", () => {
		expect(errorMessageOf(readPlan("\u001b[2J{", currentFormat))).toBe("the plan is no JSON");
		expect(errorMessageOf(readPlan(`{"\u001b[2J`, currentFormat))).toBe("the plan is no JSON");
	});

	it("keeps control characters from the file out of messages", () => {
		const plan = { ...syntheticPlan(), "\u001b[2Jevil": 1 };
		expect(errorMessageOf(readPlan(JSON.stringify(plan), 1))).not.toMatch(/\p{Cc}/u);
	});
});
