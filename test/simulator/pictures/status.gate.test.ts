/** The status sentence and the causes, for short runs of real labs and given answers of `quorate why`. */

import { expect, test, vi } from "vitest";
import type { FailureCauses } from "../../../src/contract/cause-calls.ts";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { registry } from "../../../src/os/registry.ts";
import { listFaultSections } from "../../../src/renderer/features/run/panels/overview/fault-sections.ts";
import { activeFaultsOf } from "../../../src/renderer/features/run/status/fault-groups.ts";
import { listFaultRows } from "../../../src/renderer/features/run/status/fault-rows.ts";
import { assessSituation, type SituationInput } from "../../../src/renderer/features/run/status/situation.ts";
import { describeSituation } from "../../../src/renderer/features/run/status/status-sentence.ts";
import type { Step } from "../../../src/shared/batch/explanation.ts";
import { parseHiddenFault } from "../../../src/shared/command/hidden-fault.ts";
import { required } from "../../../src/shared/errors.ts";
import { unknownHealth } from "../../../src/shared/health/health.ts";
import type { TurningPoint } from "../../../src/shared/narration/turning-point.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { type LabCase, observeLab } from "./lab-truth.ts";
import { StatusOracle } from "./status-checks.ts";

// The registry of captions also loads the views.
vi.mock("uplot", () => ({ default: {} }));
vi.hoisted(() => vi.stubGlobal("matchMedia", () => new EventTarget()));

/** What the window gets shortly before `untilSeconds`. */
function inputAt(lab: string, untilSeconds: number, ...faults: LabCase["faults"]): SituationInput {
	return inputOf({ title: lab, lab, variant: undefined, untilSeconds, faults, labels: [] });
}

function inputOf(labCase: LabCase): SituationInput {
	let oracle: StatusOracle | undefined;
	let input: SituationInput | undefined;
	for (const moment of observeLab(labCase, (kernel) => (oracle = new StatusOracle(kernel)))) {
		oracle?.check(moment);
		input = oracle?.windowInput(moment);
	}
	return required(input, "a moment");
}

function freePlayAt(lab: string, untilSeconds: number, ...faults: LabCase["faults"]): SituationInput {
	return inputOf({ title: lab, lab, variant: undefined, freePlay: true, untilSeconds, faults, labels: [] });
}

function sentenceOf(input: SituationInput): string {
	const { headline, text } = describeSituation(assessSituation(input), input.plan);
	return `${headline}: ${text}`;
}

const toneOf = (input: SituationInput): string => describeSituation(assessSituation(input), input.plan).tone;

function sectionsOf(
	{ plan, snapshot, health, points = [] }: SituationInput & { readonly points?: readonly TurningPoint[] },
	...failures: readonly FailureCauses[]
): unknown {
	const { view } = required(snapshot, "a snapshot");
	const faults = activeFaultsOf(view, plan);
	return listFaultSections({ plan, atUs: view.virtualUs, faults, periods: health.faults, points, failures }).map(
		({ heading, cards, steps }) => [
			heading,
			...cards.map(({ owner, title, active, effects }) => [
				`${owner}: ${title}`,
				active.map(({ repair }) => repair?.line).join(),
				...effects.map(({ text }) => text),
			]),
			...steps.map(({ text }) => text),
		],
	);
}

function answer(changes: Partial<FailureCauses>): FailureCauses {
	const nothing = {
		causes: [],
		notNeeded: [],
		worsening: [],
		failsWithoutFaults: false,
		work: null,
		cure: null,
		steps: [],
	};
	return { check: null, title: "", atUs: 2_000_000, ...nothing, ...changes };
}

function stepAt(seconds: number, text: string, kind: Step["kind"] = "reaction"): FailureCauses["steps"][number] {
	return { kind, atUs: seconds * 1_000_000, text, nodes: [], index: null };
}

const cureOf = (name: string) => ({ name, price: "", recoveredUs: null, fix: null });
const fault = (seconds: number, line: string) => ({ atUs: seconds * 1_000_000, line, owner: "user" }) as const;
const cut = fault(0.5, "cut server-1 server-2");
const crashes = fault(1, "crash server-4 server-5");
const crash = fault(2, "crash server-3");
const leaderless = inputAt(
	"leader-election",
	2.5,
	...[cut, crashes, crash].map(({ atUs, line }) => [atUs / 1_000_000, line] as const),
);

test.each([
	[
		"leader-election",
		2,
		"crash server-1 server-2 server-4",
		"Not working: 3 servers are down. A leader needs 3 of the 5 servers.",
	],
	[
		"leader-election",
		0.05,
		"crash server-1 server-2 server-3",
		"Not working: 3 servers are down. A leader needs 3 of the 5 servers.",
	],
	[
		"shopping-cart",
		2,
		"crash db-1 db-2",
		"Not working: db-1 and db-2 are down. The database needs 2 of its 3 servers.",
	],
	[
		"paxos",
		2,
		"crash acceptor-1 acceptor-2",
		"Not working: acceptor-1 and acceptor-2 are down. A proposal needs 2 of the 3 acceptors.",
	],
	[
		"quorum-of-three",
		2,
		"crash server-1 witness",
		"Not working: server-1 and witness are down. A server needs 2 of the 3 votes.",
	],
	[
		"leaderless",
		2,
		"crash store-1 store-2 store-3 store-4",
		"Not working: 4 nodes are down. A write needs 2 of 3 replicas.",
	],
	[
		"three-copies",
		2,
		"crash @texas @ireland @tokyo",
		"Not working: the name service needs 3 of its 5 servers. 3 faults are active.",
	],
])("%s gives a lost majority as its reason before any work is late, at %d s", (lab, seconds, line, sentence) => {
	const input = freePlayAt(lab, seconds * 1.01, [seconds, line]);
	expect(input.health.outages).toEqual([]);
	expect(sentenceOf(input)).toBe(sentence);
});

test("of the commit protocols, only Paxos Commit needs a majority", () => {
	const lostQuorumsOf = (variant: string): unknown => {
		const faults = [[0.5, "crash participant-1 participant-2"]] as const;
		return inputOf({ title: "", lab: "two-phase-commit", variant, untilSeconds: 0.6, faults, labels: [] }).health
			.lostQuorums;
	};
	expect(lostQuorumsOf("paxos-hasty-leader")).toMatchObject([
		{ fromUs: 500_000, text: "a decision needs 2 of the 3 acceptors" },
	]);
	expect(lostQuorumsOf("no-faults")).toEqual([]);
});

test("a sloppy quorum is not lost while enough servers can stand in", () => {
	const lostQuorumsWith = (sloppy: string): unknown => {
		const plan = labPlan("leaderless", { parameters: { sloppy } });
		const story = [{ atUs: 100_000, line: "crash store-1 store-2 store-3" }];
		const account = new RunAccount(plan, registry);
		const atUs = 200_000;
		runPlan({ ...plan, story }, 1, { untilUs: atUs, observers: [account] });
		return account.healthAt({ atUs, reachedUs: atUs }).lostQuorums;
	};
	expect(lostQuorumsWith("off")).toMatchObject([{ isTotal: false }]);
	expect(lostQuorumsWith("on")).toEqual([]);
});

test("a whole group is named as such, and a part of it by its nodes", () => {
	expect(assessSituation(freePlayAt("shards", 6, [1, "crash b-*"])).faults[0]).toBe("shard B is down");
	expect(sentenceOf(freePlayAt("shards", 1.1, [1, "crash b-2"]))).toContain("Meanwhile, b-2 is down.");
	expect(sentenceOf(inputAt("three-copies", 0.6, [0.5, "partition {*} {@tokyo}"]))).toContain(
		"Meanwhile, Tokyo is cut off.",
	);
});

const rowsOf = ({ snapshot, health, plan }: SituationInput) => listFaultRows(snapshot!.view, health.faults, plan);

test("an outage leads with its symptom and what the service lacks, and leaves the faults to their rows", () => {
	const input = freePlayAt("shards", 6, [1, "crash b-*"], [2, "partition {c-*} {*}"]);
	const conclusion = { text: "8 keys are out of reach", isProblem: true };
	expect(sentenceOf({ ...input, conclusion })).toBe("Partly working: some reads are failing. 8 keys are out of reach.");
	expect(rowsOf(input).map(({ text }) => text)).toEqual(["Shard B is down", "Shard C is cut off"]);
});

test.each([
	["crash", "down"],
	["pause", "paused"],
])("after a %s and a partition, each region is one fault with its own repair", (verb, state) => {
	const faults: LabCase["faults"] = [
		[0.3, `${verb} @texas`],
		[0.4, "partition {@ireland} {@tokyo} {*}"],
	];
	const input = freePlayAt("three-copies", 0.6, ...faults);
	const rows = rowsOf(input);
	const texts = [`Texas is ${state}`, "Ireland is cut off", "Tokyo is cut off"];
	expect(rows.map(({ text }) => text)).toEqual(texts);
	expect(sentenceOf(input)).toContain(". 3 faults are active.");
	for (const [position, { repair }] of rows.entries()) {
		const left = rowsOf(freePlayAt("three-copies", 0.6, ...faults, [0.5, repair!.line]));
		expect(left.filter(({ kind }) => kind !== "restart").map(({ text }) => text)).toEqual(texts.toSpliced(position, 1));
	}
});

test("the summary keeps a hidden fault secret, also if it completes a group", () => {
	const base = labPlan("shards", { freePlay: true });
	const plan = { ...base, hiddenFaults: [parseHiddenFault("1s to 1s crash one of b-1", base)] };
	const account = new RunAccount(plan, registry);
	const atUs = 1_200_000;
	runPlan(plan, 1, { untilUs: atUs, observers: [account] });
	const hidden = account.healthAt({ atUs, reachedUs: atUs }).faults;
	const input = freePlayAt("shards", 1.2, [0.5, "crash b-2"], [1, "crash b-1"]);
	expect(rowsOf(input)).toMatchObject([{ text: "Shard B is down" }]);
	const health = { ...input.health, faults: [input.health.faults[0]!, ...hidden] };
	expect(rowsOf({ ...input, plan, health })).toMatchObject([{ text: "b-2 is down" }]);
});

test.each(["partition {c-*} {*}", "crash c-1"])(
	"the keys of a crashed shard are not given as the total after %s",
	(line) => {
		expect(freePlayAt("shards", 1.1, [1, "crash b-*"]).conclusion?.text).toMatch(/keys are out of reach/);
		expect(freePlayAt("shards", 1.1, [1, "crash b-*"], [1, line]).conclusion).toBeUndefined();
	},
);

test("a total overload is “Not working”, although no fault is active", () => {
	const input = freePlayAt("slack-2022", 12, [3, "crash cache for 100ms"]);
	expect(assessSituation(input).faults).toEqual([]);
	expect(sentenceOf(input)).toMatch(/^Not working: /);
});

test("a harmless clock jump during an overload is not given as its cause", () => {
	const input = freePlayAt("slack-2022", 12, [3, "crash cache for 100ms"], [10, "clock db +5s"]);
	const { text, announcement } = describeSituation(assessSituation(input), input.plan);
	const { symptom } = input.health.outages.at(-1)!;
	expect(text.startsWith(`${symptom}.`), text).toBe(true);
	expect(announcement).toMatch(new RegExp(`^Not working: ${symptom}\\. Meanwhile, db has its clock`));
});

test("a fault that is known to be the cause no longer comes after “Meanwhile”", () => {
	const pause = fault(0.2, "pause server-1");
	const alone = inputAt("ping", 2, [0.2, pause.line]);
	expect(sentenceOf(alone)).toMatch(/\. Meanwhile, server-1 is paused\.$/);
	expect(sentenceOf({ ...alone, blamed: [pause] })).toMatch(/\. server-1 is paused\.$/);
	const both = inputAt("ping", 2, [0.2, pause.line], [0.3, "clock client-1 +1s"]);
	expect(sentenceOf({ ...both, blamed: [pause] })).not.toMatch(/Meanwhile|clock/);
});

test.each(["clock server-5 +5s", "crash clients-1", "cut server-4 server-5", "slow server-4 2x"])(
	"a lost majority is blamed on its servers, and not on “%s”",
	(line) => {
		const input = freePlayAt("leader-election", 3, [1, line], [2, "crash server-1 server-2 server-3"]);
		expect(sentenceOf(input)).toBe("Not working: 3 servers are down. A leader needs 3 of the 5 servers.");
	},
);

test("a majority that runs but is separated is blamed on the partition", () => {
	const partition = "partition {server-1 server-2} {server-3 server-4} {*}";
	expect(sentenceOf(freePlayAt("leader-election", 3, [1, "clock server-5 +5s"], [2, partition]))).toMatch(
		/^Not working: the network is partitioned\. A leader needs 3/,
	);
});

test("a past outage and its failed check leave no colour, but can still be explained", () => {
	const input = inputAt("ping", 9, [0.6, "crash server-1 for 1s"]);
	expect([sentenceOf(input), toneOf(input)]).toEqual(["Working: pings are succeeding.", "good"]);
	expect(assessSituation(input).symptoms?.checks).toHaveLength(1);
	const withoutChecks = { ...input, snapshot: { ...input.snapshot!, checks: [] } };
	expect(assessSituation(withoutChecks).symptoms).toMatchObject({ isOutageOver: true });
});

test("lost data keeps its colour after the repair", () => {
	const input = inputAt("github-2018", 11);
	expect(sentenceOf(input)).toMatch(/^Check failed: \d+ acknowledged writes were lost\.$/);
	expect(toneOf(input)).toBe("bad");
});

test("a hidden fault shows only in the work", () => {
	const hiddenSentenceOf = (input: SituationInput, line: string): unknown => {
		const plan = { ...input.plan, hiddenFaults: [parseHiddenFault(line, input.plan)] };
		const { text, announcement } = describeSituation(assessSituation({ ...input, plan }), plan);
		return [announcement, text];
	};
	expect(hiddenSentenceOf(leaderless, "1s to 3s crash one of server-*")).toEqual([
		"Working",
		"requests are succeeding.",
	]);
	expect(hiddenSentenceOf(freePlayAt("shards", 6, [1, "crash b-*"]), "1s to 3s crash one of a-* b-*")).toEqual([
		"Partly working: some reads are failing.",
		"some reads are failing.",
	]);
});

test("an outage is not called partial because of work that was served before the majority was lost", () => {
	const faults: LabCase["faults"] = [
		[5, "partition {clients-1} {server-* clients-2}"],
		[18, "crash server-*"],
	];
	expect(sentenceOf(freePlayAt("leader-election", 17.9, ...faults))).toMatch(
		/^Partly working: .* clients-1 is cut off/,
	);
	expect(sentenceOf(freePlayAt("leader-election", 18.5, ...faults))).toMatch(/^Not working: /);
});

test("a view's problem rules out “Working”, but is no outage", () => {
	const input = { ...inputAt("ping", 2.5), conclusion: { text: "both servers are active", isProblem: true } };
	expect([sentenceOf(input), toneOf(input)]).toEqual(["Unhealthy: both servers are active.", "warning"]);
});

test("a conclusion that cannot fit is left out", () => {
	const conclusion = { text: "very ".repeat(20), isProblem: true };
	expect(sentenceOf({ ...inputAt("ping", 2.5), conclusion })).toBe("Unhealthy: pings are succeeding.");
});

test("without served work the headline claims nothing, whatever the view concludes", () => {
	const input = inputAt("ping", 2.5);
	const health = { ...input.health, work: unknownHealth.work, lastServedUs: null };
	expect(sentenceOf({ ...input, health, conclusion: { text: "all is well" } })).toBe("Status: all is well.");
});

test("a run whose only units are void is never called working", () => {
	const plan = labPlan("two-phase-commit", { variant: "no-faults", parameters: { yesRatio: "0" } });
	const account = new RunAccount(plan, registry);
	const atUs = 1_500_000;
	runPlan(plan, 1, { untilUs: atUs, observers: [account] });
	const input = inputAt("two-phase-commit", 0.5);
	const health = { ...input.health, ...account.healthAt({ atUs, reachedUs: atUs }) };
	expect(sentenceOf({ ...input, health })).toMatch(/^Status: /);
});

test("without a fault to blame, the window names the setting, or says that Quorate cannot tell", () => {
	const noteOf = (failure: FailureCauses): unknown =>
		listFaultSections({
			plan: leaderless.plan,
			atUs: 2_500_000,
			faults: [],
			periods: [],
			points: [],
			failures: [failure],
		})[0]?.note;
	expect(noteOf(answer({ failsWithoutFaults: true, cure: cureOf("sync: on") }))).toBe("It happens without any fault.");
	expect(noteOf(answer({}))).toBe("Quorate cannot tell why.");
});

test("an account from before a seek, or without the latest fault, never gives “Working”", () => {
	const healthy = inputAt("ping", 0.5);
	expect(sentenceOf(healthy)).toMatch(/^Working: /);
	expect(sentenceOf({ ...healthy, account: "behind" })).toBe("Status: Quorate is reading the events.");
	expect(sentenceOf({ ...healthy, account: "failed" })).toMatch(/^Status: .* could not be read/);
	expect(sentenceOf({ ...healthy, snapshot: null, health: unknownHealth })).toBe(
		"Status: Quorate is reading the events.",
	);
	const { snapshot } = inputAt("ping", 0.7, [0.6, "crash server-1"]);
	expect(sentenceOf({ ...healthy, snapshot })).toBe("Status: server-1 is down. No new ping has succeeded yet.");
});

test("after a fault, “Working” needs a new request that has succeeded", () => {
	expect(sentenceOf(inputAt("ping", 0.7, [0.6, "pause client-1"]))).toBe(
		"Status: client-1 is paused. No new ping has succeeded yet.",
	);
	expect(sentenceOf(inputAt("ping", 1.5, [0.6, "clock server-1 +1s"]))).toMatch(/^Working: server-1 has its clock /);
});

test("a dead time server is an outage, although no request fails", () => {
	expect(sentenceOf(inputAt("clock-sync", 6, [2.5, "crash server"]))).toMatch(
		/^Not working: synchronisations are overdue\. Meanwhile, server is down\.$/,
	);
});

/** The same state, as the end of the run with one decided check. */
function atEnd({ plan, snapshot, ...input }: SituationInput, result: "passed" | "failed"): SituationInput {
	const { view, checks } = required(snapshot, "a snapshot");
	const decided = checks.slice(0, 1).map((check) => ({ ...check, result }));
	return { ...input, plan: { ...plan, untilUs: view.virtualUs }, snapshot: { view, checks: decided } };
}

test("a finished run says so, and gives the result of its checks", () => {
	const input = inputAt("two-phase-commit", 20, [5, "crash participant-2 for 5s"]);
	expect(sentenceOf(input)).toMatch(/^Status: /);
	expect(sentenceOf(atEnd(input, "passed"))).toBe("Finished: all checks passed.");
	expect(sentenceOf(atEnd(inputAt("ping", 2.5), "failed"))).toBe("Working: 1 check failed during the run.");
});

test("“Working” needs a recent success", () => {
	expect(sentenceOf(inputAt("shopping-cart", 15))).toMatch(/^Working: /);
	expect(sentenceOf(inputAt("shopping-cart", 30))).toMatch(/^Status: /);
});

test("until the causes are known, all faults are “Broken now”, with only what they did by themselves", () => {
	expect(sectionsOf(leaderless)).toEqual([
		[
			"Broken now",
			["user: The link between server-1 and server-2 was cut", "heal server-1 server-2"],
			["user: server-4 and server-5 crashed", "restart server-4,restart server-5"],
			["user: server-3 crashed", "restart server-3", "server-3 was the leader"],
		],
	]);
});

test("the steps follow the cards of the faults, and a later one is not shown", () => {
	const steps = [1.5, 2.2, 9].map((seconds) => stepAt(seconds, `step at ${seconds}`));
	expect(sectionsOf(leaderless, answer({ causes: [[crash, crashes]], notNeeded: [cut], steps }))).toEqual([
		[
			"Both faults were needed for the outage",
			["user: server-4 and server-5 crashed", "restart server-4,restart server-5"],
			["user: server-3 crashed", "restart server-3", "server-3 was the leader"],
			"step at 1.5",
			"step at 2.2",
		],
		["Not needed for the outage", ["user: The link between server-1 and server-2 was cut", "heal server-1 server-2"]],
	]);
});

test("many sets of faults are counted, and only the fault that they share is named", () => {
	const { plan, snapshot, health } = leaderless;
	const others = [fault(0.1, "pause server-1"), fault(0.2, "pause server-2")];
	const causes = [cut, crashes, ...others].map((other) => [other, crash]);
	const [section] = listFaultSections({
		plan,
		atUs: 2_500_000,
		faults: activeFaultsOf(snapshot!.view, plan),
		periods: health.faults,
		points: [],
		failures: [answer({ causes })],
	});
	expect(section?.note).toBe("Quorate found 4 sets that are each enough. All of them include the crash of server-3.");
});

test("a fault without which the run still fails is enough, but not needed", () => {
	const { plan, snapshot, health } = leaderless;
	const allowance = "The check allows 20 errors.";
	const [section] = listFaultSections({
		plan,
		atUs: 2_500_000,
		faults: activeFaultsOf(snapshot!.view, plan),
		periods: health.faults,
		points: [],
		failures: [answer({ causes: [[crash, crashes]], persistsWithout: [crash], allowance })],
	});
	expect(section).toMatchObject({ heading: "These 2 faults are enough for the outage", note: allowance });
	const verdicts = section?.cards.map(({ verdict }) => verdict);
	expect(verdicts).toEqual(["", "Without it, the failure is smaller or comes later."]);
});

test("failed requests that an outage and its checks all report are one line", () => {
	const outage = answer({ steps: [stepAt(2.1, "1 visit failed", "symptom")] });
	const checks = ["a", "b"].map((check) => answer({ check, steps: [stepAt(2.2, "1 visit failed", "check")] }));
	const [needed] = sectionsOf(leaderless, outage, ...checks) as unknown[][];
	expect(needed?.slice(1)).toEqual(["1 visit failed"]);
});

test("a symptom of both an outage and an invariant is measured once", () => {
	const { plan } = leaderless;
	const invariant = plan.checks.find(({ expression }) => expression.startsWith("holds"))!;
	const common = { failsWithoutFaults: true, steps: [stepAt(2, "a symptom", "symptom")] };
	const failures = [answer(common), answer({ ...common, check: invariant.id })];
	const sections = listFaultSections({ plan, atUs: 2_500_000, faults: [], periods: [], points: [], failures });
	expect(sections).toMatchObject([{ note: "It happens without any fault.", steps: [{ text: "a symptom" }] }]);
});

test("no card of causes that each suffice is empty", () => {
	const { plan, snapshot, health } = leaderless;
	const steps = [stepAt(2.2, "a step"), stepAt(2.6, "a step that is still to come")];
	const [needed] = listFaultSections({
		plan,
		atUs: 2_500_000,
		faults: activeFaultsOf(snapshot!.view, plan),
		periods: health.faults,
		points: [],
		failures: [answer({ causes: [[cut], [crash]], steps, cure: cureOf("preVote: on") })],
	});
	expect(needed).toMatchObject({
		steps: [{ text: "a step" }],
		cure: { text: "“preVote: on” would prevent it." },
	});
	expect(needed?.cards.map(({ verdict }) => verdict)).toEqual(["It is enough by itself.", "It is enough by itself."]);
});

test("a needed fault keeps its card after its end, and an untested one stays “Broken now”", () => {
	const timed = fault(0.2, "crash server-1 for 300ms");
	const input = inputAt("ping", 1, [0.2, timed.line], [0.8, "pause client-1"]);
	const steps = [stepAt(0.4, "1 ping failed", "check")];
	const failure = answer({ check: "any", title: "A rule.", atUs: 400_000, causes: [[timed]], steps });
	const repair = { atUs: 500_000, tone: "repair", nodes: [1], text: "server-1 restarted" } as unknown as TurningPoint;
	expect(sectionsOf({ ...input, points: [repair] }, failure)).toEqual([
		[
			"This fault was needed for the failed check",
			["user: server-1 crashed", "", "server-1 restarted"],
			"1 ping failed",
		],
		["Broken now", ["user: client-1 was paused", "resume client-1"]],
	]);
});

test("a fault's card has its repair, and the steps end with the harm", () => {
	const input = inputAt("two-phase-commit", 1.9, [1.17, "crash coordinator"], [1.5, "restart coordinator"]);
	const lostWrites = "coordinator lost writes that were not yet synced";
	const steps = [stepAt(1.17, lostWrites), stepAt(1.7, "it went on"), stepAt(1.8, "the harm", "symptom")];
	const restart = {
		atUs: 1_600_000,
		tone: "repair",
		text: "coordinator restarted",
		nodes: [0],
	} as unknown as TurningPoint;
	const failure = answer({ causes: [[fault(1.17, "crash coordinator")]], steps });
	expect(sectionsOf({ ...input, points: [restart] }, failure)).toMatchObject([
		[expect.any(String), [expect.any(String), "", "coordinator restarted"], lostWrites, "it went on", "the harm"],
	]);
});

test("lines that were given in advance for one instant are separate faults", () => {
	const cuts = ["fast", "slow", "wandering"].map((name) => fault(6, `cut server ${name}`));
	const input = inputAt("clock-sync", 12, ...cuts.map(({ line }) => [1, `at 6s ${line}`] as const));
	expect(input.health.faults.map(({ name }) => name)).toEqual(
		["fast", "slow", "wandering"].map((name) => `the cut link (server – ${name})`),
	);
	const { health } = inputAt("clock-sync", 7, [1, "at 6s cut server *"], [1, "at 6s crash fast"]);
	expect(health.faults.map(({ name }) => name)).toEqual(["3 cut links", "the crash of fast"]);
});

test("an outage hides neither a broken invariant nor its steps", () => {
	const input = inputAt("clock-sync", 9, [2, "crash server"]);
	const { view, checks } = required(input.snapshot, "a snapshot");
	const failed = checks.slice(0, 1).map((check) => ({ ...check, result: "failed" as const }));
	expect(sentenceOf({ ...input, snapshot: { view, checks: failed } })).toMatch(
		/^Not working: a clock was set less accurately/,
	);
	const causes = [[fault(2, "crash server")]];
	const outage = answer({ causes, steps: [stepAt(2.1, "a retry"), stepAt(2.2, "an error", "symptom")] });
	const violation = answer({
		check: "bound-kept",
		causes,
		steps: [stepAt(2.3, "a wrong answer"), stepAt(2.4, "the harm", "check")],
	});
	expect(sectionsOf(input, outage, violation)).toMatchObject([
		[expect.any(String), [expect.any(String), "restart server"], "a wrong answer", "the harm"],
	]);
});

test("a failed check is named before the active faults, which it need not depend on", () => {
	const input = inputAt("tickets", 7, [6.5, "pause client-1"]);
	const checks = input.snapshot!.checks.map((check) => ({ ...check, result: "failed" as const }));
	const situation = assessSituation({ ...input, snapshot: { ...input.snapshot!, checks } });
	const { headline, text } = describeSituation({ ...situation, verdict: { kind: "unmeasured" } }, input.plan);
	expect(headline).toBe("Check failed");
	expect(text).toMatch(/^[^.]+\. Meanwhile, client-1 is paused\.$/);
});

test("the status calls the store of file names as the drawing does", () => {
	const input = freePlayAt("three-copies", 4, [3, "crash names-texas names-tokyo names-sydney"]);
	expect(sentenceOf(input)).toContain("The name service needs 3 of its 5 servers.");
});

test.each([
	["restart server-3", "3 servers are unavailable"],
	["restart server-1 server-2 server-3", "3 servers are starting again"],
])("after %s, servers that are starting again still count against the quorum", (repair, faults) => {
	const input = freePlayAt("leader-election", 3, [2, "crash server-1 server-2 server-3"], [2.94, repair]);
	expect(sentenceOf(input)).toBe(`Not working: ${faults}. A leader needs 3 of the 5 servers.`);
});
