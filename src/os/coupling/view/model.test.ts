/** Tests the coupling view model. */
import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { workBegun, workDone } from "../fact-names.ts";
import { readWorkloadRuns } from "./model.ts";

const propsFor = factTableBuilder({ box: ["coupling-box"] });
const counter = { key: "box counter", world: "box", work: "counter" };
const begun = ["box", workBegun, { ...counter, workers: 4 }] as const;
const result = (got: number) => ["box", workDone, { ...counter, got, expected: 400, tookUs: 7, touches: 400 }] as const;

function statesOf(rows: Parameters<typeof propsFor>[0], world = "box"): readonly string[] {
	return readWorkloadRuns(propsFor(rows), world).map(({ state }) => state);
}

test("a restarted workload is working again, and an unexpected result is wrong", () => {
	expect(statesOf([])[0]).toBe("notBegun");
	expect(statesOf([begun])[0]).toBe("working");
	expect(statesOf([begun, result(400)])[0]).toBe("right");
	expect(statesOf([begun, result(157)])[0]).toBe("wrong");
	expect(statesOf([result(400), begun])[0]).toBe("working");
	expect(statesOf([begun], "many")).toEqual(["notBegun", "notBegun", "notBegun"]);
});
