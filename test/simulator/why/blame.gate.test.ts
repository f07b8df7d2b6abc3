/** The rules by which `quorate why` decides that another run has the same failure, and how far such a run goes. */
import { expect, test } from "vitest";
import { explanationBlocks } from "../../../src/engine/why/explanation-text.ts";
import type { ObservedRun } from "../../../src/engine/why/observed-run.ts";
import { labText } from "../../support/runs/lab-run.ts";
import { briefly, explain, explainSaved, incident, saveRun, wordsOf } from "./explain-inline.ts";

test("a fault that only postpones a failure is not needed", () => {
	const { failures } = explain(labText("tickets"), { variant: "in-memory", typed: ["4s pause client-* for 3s"] });
	expect(briefly(failures[0]!)).toMatchObject({
		causes: [["4s crash server"]],
		notNeeded: [expect.stringContaining("pause")],
	});
});

test("a fault that causes one abort is not enough for ten", () => {
	const typed = ["1.76s crash participant-2"];
	const explanation = explain(labText("two-phase-commit"), { seed: 42, untilUs: 6_000_000, typed });
	const aborts = explanation.failures.find(({ title }) => title.includes("10 aborted"));
	expect(aborts).toMatchObject({ causes: [[{ line: typed[0] }]], withoutCauses: { kind: "milder" } });
	expect(wordsOf(explanation)).toContain("Without it, the outage is smaller: 1 transaction");
});

test("a fault that causes only the first of thirty errors is a cause too", () => {
	const story = ["1.9s cut client-1 server-1 for 100ms", "1.95s crash server-1 for 3s"];
	const { failures } = explain(labText("ping"), { story, parameters: { period: "100ms" } });
	expect(briefly(failures.find(({ amount }) => amount.endsWith("errors"))!).causes).toEqual([[story[0]], [story[1]]]);
});

test("a harmless pause is not needed for an outage, although one order fails only with it", () => {
	const { failures } = explain(incident("failover-under-load").replace(/checks:.*/s, ""));
	expect(failures.length).toBeGreaterThan(0);
	for (const failure of failures) {
		expect(briefly(failure).causes.flat()).toContain("5s slow db-1 20000x for 3s");
		expect(briefly(failure).notNeeded).toContain("2s pause app-3 for 300ms");
	}
});

test("an experiment that ends before its check is decided goes on, but without the lab's later faults", () => {
	const options = { seed: 42, untilUs: 22_000_000, typed: ["8s crash texas-origin"] };
	const saved = saveRun(labText("movie-night"), options);
	const { id } = saved.plan.checks.find(({ expression }) => expression.includes("player.stalledMs"))!;
	const focus = { checks: [id], outageSinceUs: null, atUs: saved.untilUs, untilUs: saved.untilUs };
	const explanation = explainSaved({ ...saved, focus });
	expect(explanation.failures).toMatchObject([{ causes: [[{ line: options.typed[0] }]], undecidedWithout: [] }]);
	expect(wordsOf(explanation)).toMatch(/Without it, the check passes\. To decide that, the run went on until \d/);
});

test("the failures of one incident get one answer, in the words of the manual", () => {
	const explanation = explain(labText("ping"), { story: ["1s hold client-1 server-1 for 3s"] });
	const blocks = explanationBlocks(explanation);
	expect(blocks).toHaveLength(1);
	expect(blocks[0]!.failures[0]!.heading).toMatch(/^\d+ .*pings failed.*\. The check “.+” failed at/);
	expect(blocks[0]!.failures.length).toBeGreaterThan(1);
	expect(wordsOf(explanation)).toContain("Cause: 1s hold client-1 server-1 for 3s");
});

test("an experiment stops as soon as its answer is known", () => {
	const typed = ["1s clock client-1 +1s", "2s clock client-2 +1s"];
	const runs: ObservedRun[] = [];
	const saved = saveRun(labText("tickets"), { variant: "in-memory", typed, untilUs: 30_000_000 });
	const { failures } = explainSaved(saved, (run) => runs.push(run));
	expect(briefly(failures[0]!).causes).toEqual([["4s crash server"]]);
	const stopped = runs.filter(({ isStoppedEarly }) => isStoppedEarly);
	expect(new Set(stopped.map(({ checks }) => checks[0]?.result))).toEqual(new Set(["passed", "failed"]));
	expect(Math.max(...stopped.map(({ untilUs }) => untilUs))).toBeLessThan(10_000_000);
});

test("a partition that stops one of two clients does not explain the outage after all servers have crashed", () => {
	const typed = ["5s partition {clients-1} {server-* clients-2}", "18s crash server-*"];
	const saved = saveRun(labText("leader-election"), { freePlay: true, seed: 42, untilUs: 26_000_000, typed });
	const focus = { checks: [], outageSinceUs: 8_000_000, atUs: 25_000_000, untilUs: 26_000_000 };
	const { causes } = briefly(explainSaved({ ...saved, focus }).failures[0]!);
	expect(causes).toEqual([[expect.stringMatching(/^18s crash/)]]);
});

test("lost messages do not explain the errors that a later crash of all servers has added", () => {
	const typed = ["3s set link crowd balancer loss 0.2", "9s crash web-*", "13s restart web-3", "13s heal all"];
	const saved = saveRun(labText("front-door"), { freePlay: true, seed: 42, untilUs: 19_000_000, typed });
	const focus = { checks: [], outageSinceUs: 4_000_000, atUs: 18_000_000, untilUs: 19_000_000 };
	const { causes } = briefly(explainSaved({ ...saved, focus }).failures[0]!);
	expect(causes.map((cause) => cause.join())).toEqual([expect.stringContaining("9s crash")]);
});

test("a setting that only turns errors into waits has that as its price", () => {
	const typed = ["7s cut crowd balancer", "12s crash crowd"];
	const { failures } = explain(labText("front-door"), { freePlay: true, seed: 42, untilUs: 14_000_000, typed });
	const retries = failures.flatMap(({ remedies }) => remedies).find(({ setting }) => setting.startsWith("retries"));
	expect(retries?.price.text).toMatch(/^\d+ of \d+ visits are left waiting/);
});
