// Also runs under Wine.
/** The operation that a lesson's drawing of a history highlights, compared with a brute force over its bars. */
import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { registry } from "../../../src/os/registry.ts";
import { readHistory } from "../../../src/renderer/views/history/drawing-model.ts";
import type { HistoryCall } from "../../../src/shared/check/call-history.ts";
import { compileLab, type LabOverrides } from "../../../src/shared/lab/compile.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { runPlan } from "../../support/runs/lab-run.ts";

const text = readFileSync("resources/lessons/consistency/three-replicas.yaml", "utf8");
const untilUs = 8_000_000;
const seed = 33;

function draw(overrides: LabOverrides): { plain: readonly HistoryCall[]; highlighted: readonly number[] } {
	const { plan } = compileLab({ text, fileName: "lab", services: registry.values(), overrides });
	const list = new EventList(plan);
	const checks = new CheckSet(plan, registry);
	runPlan(plan, 1, { untilUs, observers: [list, checks] });
	const facts = list.of("factStated").map(({ node, atUs, fields, body }, index) => ({
		node: plan.nodes.findIndex(({ name }) => name === node),
		name: plan.names.indexOf(String(fields.name)),
		key: "",
		index,
		atUs,
		value: body,
	}));
	const props = { plan, atUs: untilUs, facts, nameOf: ({ name }: { name: number }) => plan.names[name] ?? "" };
	const { calls } = readHistory(props, checks.verdicts(untilUs)[0]?.history);
	return {
		plain: readHistory(props).calls,
		highlighted: calls.flatMap(({ isConflicting }, index) => (isConflicting ? [index] : [])),
	};
}

/** Tries every order of the calls. Those without an answer by `atUs` may be left out. */
function fitsSingleCopy(calls: readonly HistoryCall[], atUs: number, value = "none"): boolean {
	const answered = calls.filter(({ answeredUs }) => answeredUs !== null && answeredUs <= atUs);
	if (answered.length === 0) return true;
	return calls.some((call) => {
		const [kind, operand] = call.label.split(" ");
		if (answered.some(({ answeredUs }) => answeredUs! < call.calledUs)) return false;
		if (kind !== "write" && (operand !== value || !answered.includes(call))) return false;
		const rest = calls.filter((other) => other !== call);
		return fitsSingleCopy(rest, atUs, operand);
	});
}

function findFirstBreaking(calls: readonly HistoryCall[]): readonly number[] {
	const answered = calls.filter(({ answeredUs }) => answeredUs !== null).sort((a, b) => a.answeredUs! - b.answeredUs!);
	const first = answered.find(({ answeredUs }) => !fitsSingleCopy(calls, answeredUs!));
	return first === undefined ? [] : [calls.indexOf(first)];
}

test("of a new and then an old value, the second read is highlighted", () => {
	const story = [
		'1s ask ann "write 1"',
		"2500ms cut server-1 server-3",
		"2500ms cut server-1 server-2",
		'2600ms ask ann "write 2"',
		"4s heal server-1 server-2",
		'4500ms ask ann "read"',
		'6200ms ask bob "read"',
	];
	const { plain, highlighted } = draw({ parameters: { quorum: "2" }, story });
	expect(highlighted.map((index) => plain[index])).toMatchObject([{ client: "bob", label: "read 1" }]);
});

test(`the highlighted call is the first whose answer no order explains (seed ${seed})`, async () => {
	const request = fc.record({ client: fc.constantFrom("ann", "bob"), isWrite: fc.boolean(), gapMs: fc.nat(600) });
	const scenario = fc.record({
		requests: fc.array(request, { minLength: 7, maxLength: 7 }),
		quorum: fc.constantFrom("1", "1", "2"),
		clientLatency: fc.constantFrom("50ms", "400ms"),
		faults: fc.subarray(["1s cut server-1 server-3", "2s cut server-1 server-2"]),
	});
	const scenarios = await fc.sample(scenario, { seed, numRuns: 80 });
	const labels = scenarios.flatMap(({ requests, faults, ...parameters }) => {
		let atMs = 100;
		const story = requests.map(({ client, isWrite, gapMs }, index) => {
			atMs += 50 + gapMs;
			return `${atMs}ms ask ${client} "${isWrite ? `write ${index}` : "read"}"`;
		});
		const { plain, highlighted } = draw({ parameters, story: [...story, ...faults] });
		expect(highlighted, JSON.stringify({ parameters, story, faults })).toEqual(findFirstBreaking(plain));
		return highlighted.map((index) => plain[index]!.label.split(" ")[0]);
	});
	expect(new Set(labels)).toEqual(new Set(["read"]));
	expect(labels.length).toBeGreaterThan(10);
	expect(labels.length).toBeLessThan(70);
});
