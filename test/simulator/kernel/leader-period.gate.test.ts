/** Periods that begin with a fault of the leader, compared with a scan of the event log. */

import { expect, test } from "vitest";
import { createCheckFold } from "../../../src/core/checks/check-set.ts";
import { ValueFold } from "../../../src/core/checks/value-fold.ts";
import { serviceProfiles } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import { withTimeChoice } from "../../../src/shared/check/check-choices.ts";
import { type CheckForm, formatCheckForm, readCheckForm } from "../../../src/shared/check/check-form.ts";
import { parseCheck } from "../../../src/shared/check/check-grammar.ts";
import { checkSentence } from "../../../src/shared/check/check-sentence.ts";
import { parseValueExpression } from "../../../src/shared/check/value-expression.ts";
import { parseRule } from "../../../src/shared/command/command-rule.ts";
import { type DecodedEvent, decodeRecord } from "../../../src/shared/events/event-record.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";

const faultUs = 1_500_000;
const planWith = (verb: string): ReturnType<typeof labPlan> =>
	labPlan("leader-election", {
		variant: "no-faults",
		story: [`600ms ${verb} followers of server-* for 1ms`, `1500ms ${verb} leader of server-*`],
		untilUs: 2_500_000,
	});

test.each([
	["crash", 1],
	["crash", 2],
	["pause", 1],
])("a time counts from the %s of the leader, not from that of a follower (seed %i)", (verb, seed) => {
	const plan = planWith(verb);
	const time = `time of fact raft.leader after ${verb} leader of *`;
	const value = new ValueFold(parseValueExpression(time, plan), plan, registry);
	let check = createCheckFold({ id: "time", expression: time.replace("after", "<= 1s after"), shows: "" }, plan);
	const electionsUs: number[] = [];
	const scanner = {
		onEvent(words: Int32Array, start: number, index: number): void {
			const { kind, atUs, fields } = decodeRecord(words, start) as DecodedEvent;
			if (kind === "factStated" && plan.names[Number(fields.name)] === "raft.leader") electionsUs.push(atUs);
			if (!check.kindIds.has(words[start] as number)) return;
			// A rewind continues from a clone.
			check = check.clone();
			check.onEvent(words, start, index);
		},
	};
	runPlan(plan, seed, { observers: [scanner, value] });
	const expectedUs = (electionsUs.find((atUs) => atUs > faultUs) ?? Number.NaN) - faultUs;
	expect(expectedUs).toBeGreaterThan(0);
	expect([value.measure(plan.untilUs), check.value(plan.untilUs)]).toEqual([expectedUs, expectedUs]);
});

test("the form and the sentence of a check know the leader", () => {
	const text = "time of first fact raft.leader <= 1s after crash leader of * + 5ms";
	const form = readCheckForm(text) as CheckForm;
	expect(formatCheckForm(form)).toBe(text);
	expect(checkSentence(text, serviceProfiles)).toBe(
		"Counted from 5 ms after a crash of the leader, the time to a new leader is at most 1 s.",
	);
	expect(withTimeChoice(form, { side: "from", choice: "restart", runUs: 1 }).from).toMatchObject({ nodes: ["*"] });
});

test("the leader is refused where it cannot be known", () => {
	const plan = planWith("crash");
	expect(() => parseCheck("crashes == 0 after restart leader of *", plan)).toThrow("only crash and pause");
	expect(() => parseCheck("crashes == 0 after crash leader of *", labPlan("ping"))).toThrow("no service");
	expect(() => parseRule("when dropped >= 1 after crash leader of * then heal all", plan)).toThrow(
		"cannot name the leader",
	);
});
