import { expect, test } from "vitest";
import { type ExplainedFailure, type ExplainedFault, noFaultFindings } from "../../../shared/batch/explanation.ts";
import { explanationSection } from "./report-explanation.ts";

test("a fault and its repair have the times that the report's other sections give them", () => {
	const fault: ExplainedFault = {
		line: "1.339908s crash a",
		command: null,
		repairs: ["1800s restart a"],
		owner: "user",
	};
	const failure: ExplainedFailure = {
		...noFaultFindings,
		check: "served",
		title: "Every request is answered.",
		atUs: 2_000_000,
		isTimeExact: true,
		happened: "a request failed",
		observed: "",
		amount: "",
		causes: [[fault]],
		remedies: [],
		steps: [],
		obstacle: null,
	};
	const html = explanationSection(
		{
			failures: [failure],
			omittedOutageCount: 0,
			undecidedCheckCount: 0,
			runCount: 3,
			obstacle: null,
		},
		new Map(),
	);
	expect(html).toContain("Cause: 1.339 s: crash a, 30.0 min: restart a (user).");
});
