import { expect, test } from "vitest";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { askLine } from "../../shared/command/command-grammar.ts";
import { planNeeds } from "./plan-needs.ts";

const typed = (line: string) => [{ atUs: 0, line: askLine("laptop", line) }];

test("a run needs Python once a line of its scenario or of its user starts a program", () => {
	const plan = labPlan("one-computer");
	expect(planNeeds(plan, typed("cat docs/python"))).toEqual([]);
	expect(planNeeds(plan, typed("cat a.csv | ./sum.py"))).toEqual(["python"]);
	expect(planNeeds({ ...plan, story: typed("python a.py") })).toEqual(["python"]);
	expect(planNeeds(labPlan("three-copies"), typed("python a.py"))).toEqual([]);
});

test("a line counts as it was typed, with its line ends and quotes, and also if it is given for later", () => {
	const plan = labPlan("one-computer");
	expect(planNeeds(plan, typed('ls\n"python" a.py'))).toEqual(["python"]);
	expect(planNeeds(plan, typed("cat > a.sh <<END\npython a.py\nEND"))).toEqual([]);
	expect(planNeeds(plan, [{ atUs: 0, line: `at 5s ${askLine("laptop", "sh a.sh")}` }])).toEqual(["python"]);
});
