/** Each kind of answer of `quorate why`, on a run whose cause is known. */
import { describe, expect, test } from "vitest";
import { explanationHeading } from "../../../src/engine/why/explanation-text.ts";
import { answerOf } from "../../../src/shared/batch/explanation.ts";
import { sample } from "../../support/depth.ts";
import { labText } from "../../support/runs/lab-run.ts";
import { briefly, explain, explainSaved, incident, saveRun, wordsOf } from "./explain-inline.ts";

/** `spare` takes no part in the pings. */
const pingLab = (expression = "errors of ping == 0", loss = 0): string => `
id: pings
title: Pings
shows: A client pings a server.
duration: 20s
nodes:
  - { name: client, services: [{ service: ping, config: { peer: server, period: 100ms, timeout: 50ms } }] }
  - { name: server, services: [{ service: echo }] }
  - { name: spare, services: [{ service: echo }] }
links:
  - { between: [client, [server, spare]], latency: 1ms, loss: ${loss} }
checks:
  - { id: answered, expression: "${expression}", shows: Pings are answered. }
`;

describe("labs modelled on incidents", () => {
	test("three faults together lose a write, through an unchecked invariant, unless the store syncs", () => {
		const { failures } = explain(incident("nats-fsync"));
		expect(briefly(failures[0]!)).toEqual({
			check: "kept",
			causes: [["3s partition {n3} {n1 n2} for 3s", "5.5s crash n2 for 300ms", "5.7s pause n1 for 3s"]],
			notNeeded: [],
			settings: ["sync: on"],
		});
		const steps = failures[0]!.steps.map(({ text }) => text).join("\n");
		expect(steps).toMatch(/n3 became the leader.*without a committed entry/s);
	});

	test("either crash of a cache overloads the database", () => {
		const explanation = explain(incident("discord-2019"));
		const checks = explanation.failures.filter(({ check }) => check !== null).map(briefly);
		const causes = [["18s crash cache-1"], ["20s crash cache-2"]];
		expect(checks).toMatchObject([
			{ check: "calm", causes },
			{ check: "smooth", causes },
		]);
		expect(explanation.failures.slice(0, 2).map(({ atUs }) => atUs)).toEqual([20_280_000, 22_100_000]);
		expect(wordsOf(explanation)).toMatch(/^Cause: either of these faults/);
	});

	test("a crash beside slow disks is not blamed", () => {
		const explanation = explain(incident("roblox-2021"));
		expect(briefly(explanation.failures[0]!)).toMatchObject({
			causes: [[expect.stringMatching(/^6s slow disk /)]],
			notNeeded: ["6.2s crash consul-1 for 2s"],
		});
		expect(wordsOf(explanation)).toContain("Not needed (the result is the same without it)");
	});

	test("requests that corrupt data are faults, and those that save or open it are not", () => {
		expect(briefly(explain(incident("ceph-corruption")).failures[0]!)).toMatchObject({
			causes: [['6s ask osd-1 "rot 1"', '6s ask osd-2 "rot 1"', '7s ask osd-3 "rot 1"', '7s ask osd-4 "rot 1"']],
			notNeeded: ["9s crash osd-9 for 2s"],
		});
	});
});

test("a healthy run is repeated once, and has nothing to explain", () => {
	expect(explain(pingLab(), { story: ["1s crash spare"] })).toMatchObject({
		failures: [],
		runCount: 1,
		obstacle: null,
	});
});

test("typed and added commands are the user's, and a repair goes with its fault", () => {
	const lab = `${pingLab()}scenario: [1s pause spare]`;
	const { failures } = explain(lab, { story: ["2s crash spare"], typed: ["3s crash server", "4s restart server"] });
	expect(failures).toMatchObject([
		{
			causes: [[{ line: "3s crash server", repairs: ["4s restart server"], owner: "user" }]],
			notNeeded: [{ owner: "scenario" }, { owner: "user" }],
			withoutCauses: { kind: "cured" },
		},
	]);
});

test("a restart of two crashed nodes does not crash the one whose crash is left out", () => {
	const { failures } = explain(pingLab(), { story: ["1s crash spare", "2s crash server", "3s restart server spare"] });
	expect(failures).toMatchObject([
		{ causes: [[{ line: "2s crash server", repairs: ["3s restart server"] }]], withoutCauses: { kind: "cured" } },
	]);
});

test("a later failure excuses no fault, and its outage gets a cause of its own", () => {
	const story = ["2s cut client server for 1s", "10s cut client server for 3s"];
	const explanation = explain(pingLab(), { story });
	expect(explanation.failures.map(briefly)).toMatchObject([
		{ check: "answered", causes: [[story[0]]] },
		{ check: null, causes: [[story[1]]] },
	]);
	expect(wordsOf(explanation)).toMatch(/fails, but only at 10\.\d+ s\. That is a second failure, .*:\n10s cut/);
	expect(explanation.failures[0]).toMatchObject({ amount: "40 errors", worsening: [{ amountWithout: "10 errors" }] });
});

test("the heading does not call a run failed if it only had an outage", () => {
	const story = ["2s cut client server for 300ms"];
	expect(explanationHeading(explain(pingLab("errors of ping <= 100"), { story }))).toMatch(/^No check failed/);
	expect(explanationHeading(explain(pingLab(), { story }))).toBe("Why did it fail?");
});

test("an outage is not blamed on the cause of the one just before it", () => {
	const story = ["2s cut client server for 300ms", "3.7s cut client server for 300ms"];
	const { failures } = explain(pingLab("errors of ping <= 100"), { story });
	expect(failures.map(briefly)).toMatchObject(story.map((line) => ({ check: null, causes: [[line]] })));
});

test("errors that pause and return with another fault are two outages", () => {
	const story = ["2s cut client-1 server for 1s"];
	const outages = explain(labText("tickets"), { story }).failures.map(briefly);
	expect(outages).toMatchObject([{ causes: [story] }, { causes: [["4s crash server"]] }]);
});

test("of a repeating fault, the repetition that matters is named", () => {
	const { failures } = explain(pingLab("errors of ping == 0 after 7s"), {
		typed: ["0s every 4s from 4s to 12s crash server for 1s"],
	});
	const command = { atUs: 8_000_000, line: "crash server for 1s" };
	expect(failures[0]?.causes).toEqual([[{ line: "8s crash server for 1s", command, repairs: [], owner: "user" }]]);
});

test("a fault without which the check is undecided is neither blamed nor excused", () => {
	const expression = "errors of ping == 0 after crash spare";
	const [alone] = explain(pingLab(expression, 1), { story: ["1s crash spare"] }).failures;
	expect(alone).toMatchObject({ causes: [], notNeeded: [], undecidedWithout: [{ line: "1s crash spare" }] });
	expect(answerOf(alone!)).toBe("cannotTell");
	const words = wordsOf(explain(pingLab(expression), { story: ["1s crash spare", "5s crash server"] }));
	expect(words).toMatch(/^Cause: 5s crash server \(user\)\.\nWithout it, the check passes\./s);
	expect(words).toContain("cannot tell whether it is to blame:\n1s crash spare");
});

test("a lab that fails by itself gets no invented cause", () => {
	const explanation = explain(pingLab(undefined, 1), { story: ["0s crash spare"] });
	expect(explanation.failures).toMatchObject([{ causes: [], remedies: [], failsWithoutFaults: true }]);
	expect(wordsOf(explanation)).toContain("This happens without any fault. Look for the cause in the lab's nodes");
});

test.each([
	["ping", { parameters: { latency: "80ms", period: "500ms" } }, "latency: 10ms"],
	["ping", { variant: "far-away" }, "latency: 10ms"],
	[
		"ping",
		{ variant: "lossy", parameters: { latency: "400ms" } },
		"without the variant lossy and the changed parameters",
	],
	["bank-snapshot", { variant: "overtaking" }, "links: default"],
	["bank-snapshot", { variant: "no-markers" }, "mistake: none"],
	["budget-pdf", { variant: "one-machine" }, expect.stringMatching(/^voters: /)],
])("%s with %j names the change that prevents the failure", (lab, overrides, setting) => {
	expect(briefly(explain(labText(lab), overrides).failures[0]!).settings).toEqual([setting]);
});

test("a setting with which a throughput only just passes is no cure", () => {
	const typed = ["2s crash database for 3s", "15s crash database for 4s"];
	const { failures } = explain(labText("split-brain"), { seed: 42, typed });
	expect(failures.find(({ check }) => check === "served")?.remedies).toEqual([]);
});

test("a hidden fault is blamed without its kind, its node or what it led to", () => {
	const explanation = explain(pingLab(), { story: ["1s pause spare", "2s to 9s crash one of server"] });
	expect(briefly(explanation.failures[0]!)).toMatchObject({
		causes: [["a hidden fault"]],
		notNeeded: ["1s pause spare"],
	});
	expect(explanation.failures.flatMap(({ steps }) => steps)).toEqual([]);
	expect(JSON.stringify(explanation)).not.toMatch(/server|crash/);
});

test("a run that does not repeat gets no answer", () => {
	const saved = saveRun(pingLab(), { story: ["1s crash server"] });
	expect(explainSaved({ ...saved, seed: 2 })).toMatchObject({ failures: [], obstacle: "notRepeated", runCount: 1 });
});

test.each(["crash server", "cut client server"])("a second “%s” is not blamed in place of the first", (line) => {
	const { failures } = explain(pingLab(), { typed: [`5.01s ${line}`, `5.02s ${line}`] });
	expect(briefly(failures[0]!)).toMatchObject({ causes: [[`5.01s ${line}`]], notNeeded: [`5.02s ${line}`] });
});

/** The scenario cuts all four links of the detour. */
const detourLab = `
id: detour
title: Detour
shows: Pings take a detour if the direct link is cut.
duration: 3s
switches: [{ name: a }, { name: b }, { name: c }]
nodes:
  - { name: client, services: [{ service: ping, config: { peer: server, period: 100ms, timeout: 50ms } }] }
  - { name: server, services: [{ service: echo }] }
links:
  - { between: [client, [server, a]], latency: 1ms }
  - { between: [b, [a, c]], latency: 1ms }
  - { between: [c, server], latency: 1ms }
scenario: [500ms cut client a, 600ms cut a b, 700ms cut b c, 800ms cut c server]
checks:
  - { id: answered, expression: errors of ping == 0, shows: Pings are answered. }
`;

const smallSharedFault = { lab: "detour", text: detourLab, time: "2s", fault: "cut client server", untilUs: 3_000_000 };
const sharedFaults = [
	smallSharedFault,
	{ lab: "three-copies", text: labText("three-copies"), time: "10s", fault: "crash ireland-3", untilUs: 29_000_000 },
];

test.each(sample(sharedFaults, [smallSharedFault]))(
	"in $lab, a fault that all causes share is listed first, and once",
	({ text, time, fault, untilUs }) => {
		const explanation = explain(text, { typed: [`${time} ${fault}`], untilUs });
		expect(explanation.failures[0]!.causes).toHaveLength(4);
		const words = wordsOf(explanation);
		expect(words).toMatch(new RegExp(`^Cause:\\n${time} ${fault} \\(user\\)\\ntogether with any one of these:`));
		expect(words.match(new RegExp(fault, "g"))).toHaveLength(1);
	},
);
