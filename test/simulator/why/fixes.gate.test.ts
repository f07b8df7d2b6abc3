// Also runs under Wine.
/** Which cures are confirmed, and that the options of a fix start the very run that was confirmed. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { toCausesView } from "../../../src/main/batch/why/shown-failures.ts";
import { labPlan, labText } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";
import { briefly, explain, explainSaved, saveRun, toldRunOf } from "./explain-inline.ts";

const triesOtherValues = true;

const frozenCache = `
id: frozen-cache
title: A frozen cache
shows: Requests wait for a cache, although the database could serve them.
duration: 6s
regions: [{ name: site, latency: 1ms }]
nodes:
  - { name: users, region: site, services: [{ service: crowd, config: { target: app, ratePerSecond: 10, timeout: 1s } }] }
  - { name: app, region: site, services: [{ service: web-server, config: { database: primary, cache: cache, cacheTimeout: 1min } }] }
  - { name: cache, region: site, services: [{ service: cache, config: { warm: 100 } }] }
  - { name: db, region: site, services: [{ service: db-server }] }
scenario: [2s pause cache for 3s]
checks: [{ id: up, expression: errors of visit == 0, shows: No visit fails. }]
`;

const lateRepeat = `
id: late-repeat
title: A late repeat
shows: A worker crashes after its effect.
duration: 6s
parameters: [{ name: visibility, title: Visibility timeout, type: duration, min: 1s, max: 60s, default: 3s }]
regions: [{ name: site, latency: 10ms }]
nodes:
  - { name: jobs, region: site, services: [{ service: queue, config: { visibility: "\${visibility}" } }] }
  - { name: worker, region: site, services: [{ service: queue-worker, config: { queue: jobs, work: 1s, idempotent: "off" } }] }
  - { name: db, region: site, services: [{ service: db-server }] }
scenario: [1s ask jobs append, 1800ms crash worker for 200ms]
checks: [{ id: once, expression: holds queue.noDuplicate, shows: No message takes effect twice. }]
`;

const laggingReplica = `
id: lagging-replica
title: A lagging replica
shows: A client does not see its own write.
duration: 10s
regions: [{ name: site, latency: 1ms }]
nodes:
  - { name: app, region: site, services: [{ service: db-client, config: { readFrom: replica, readRatio: 0.7 } }] }
  - { name: "db-{n}", count: 2, region: site, services: [{ service: db-server }] }
  - { name: monitor, region: site, services: [{ service: db-monitor }] }
links: [{ between: [db-1, db-2], latency: 500us }]
scenario: [2s hold db-1 -> db-2 for 3s]
checks: [{ id: found, expression: holds db.readOwnWrites, shows: A client reads its own writes. }]
`;

/** The cure that the window offers at the end of a run. */
function shownCure(saved: ReturnType<typeof saveRun>) {
	const run = toldRunOf(saved);
	const outageSinceUs = run.failedChecks.length > 0 ? null : run.outagesUs.at(-1)!;
	const focus = { checks: [...run.failedChecks], outageSinceUs, atUs: saved.untilUs - 1, untilUs: saved.untilUs };
	return toCausesView(explainSaved({ ...saved, focus }), saved).failures[0]!.cure!;
}

test("the default of a timeout is a cure, which runs as a variant that is added to the lab", () => {
	const { name, fix } = shownCure(saveRun(frozenCache, { triesOtherValues }));
	expect([fix!.before, name]).toEqual([
		expect.stringMatching(/^[A-Z][a-z ]+: 1min$/),
		expect.stringMatching(/^Set ‘[A-Z][a-z ]+’ to 100ms$/),
	]);
	expect(new ToldRun(labPlan("lab", fix!, fix!.labText!)).failedChecks).toEqual([]);
	expect(new ToldRun(labPlan("lab", {}, fix!.labText!)).failedChecks).toEqual(["up"]);
});

test("a cure that is a parameter of the lab is started as that, and named as an action", () => {
	const options = { freePlay: true, seed: 42, parameters: { tokens: "ignored", think: "300ms" }, untilUs: 7_000_000 };
	const { fix } = shownCure(saveRun(labText("split-brain"), { ...options, typed: ["2s cut server-1 server-2"] }));
	expect(fix).toEqual({
		variant: "",
		parameters: { guard: "quorum", tokens: "ignored", think: "300ms" },
		labText: null,
		before: "Condition for a takeover, besides silence: none",
		after: "Condition for a takeover, besides silence: quorum",
		name: "Require a majority",
	});
});

test("the lab's own fix is offered for an outage that it ends only after the displayed time", () => {
	const typed = ["3s crash cache for 100ms"];
	const saved = saveRun(labText("slack-2022"), { freePlay: true, untilUs: 6_000_000, typed });
	const { fix, recoveredUs } = shownCure({ ...saved, plan: { ...saved.plan, checks: [] } });
	expect(fix?.name).toBe("Slack's fix: throttle the requests");
	const fixed = new ToldRun(labPlan("slack-2022", { ...fix, freePlay: true }), {
		commands: typed,
		untilUs: 20_000_000,
	});
	const lastBadUs = Math.max(
		...fixed.outagesAt(fixed.untilUs).flatMap(({ badUnits }) => badUnits.map(({ endUs }) => endUs)),
	);
	expect(recoveredUs).toBe(lastBadUs);
});

test("a setting with which the user's fault hits nothing is no cure", () => {
	const typed = ["2s cut server-1 server-2", "6s crash server-1"];
	const options = {
		freePlay: true,
		seed: 42,
		parameters: { guard: "quorum", think: "300ms" },
		untilUs: 8_000_000,
		typed,
	};
	const { failures } = explain(labText("split-brain"), { ...options, triesOtherValues });
	expect(failures).not.toEqual([]);
	expect(failures.flatMap((failure) => briefly(failure).settings)).not.toContain("guard: stonith");
});

test("a timeout that only moves a duplicate past the end of the lab is no cure", () => {
	const longer = labPlan("lab", { parameters: { visibility: "6s" } }, lateRepeat);
	expect(new ToldRun(longer).failedChecks).toEqual([]);
	expect(briefly(explain(lateRepeat, { triesOtherValues }).failures[0]!).settings).toEqual(["idempotent: on"]);
});

test("call ids are a cure, although a client sets them", () => {
	const lab = readFileSync(new URL("../../../resources/lessons/remote-calls/one-call.yaml", import.meta.url), "utf8");
	const { failures } = explain(lab, { story: ["1200ms cut server -> client for 500ms"] });
	expect(briefly(failures[0]!).settings).toContain("callIds: on");
});

test("another random mix of reads and writes is no price", () => {
	const { remedies } = explain(laggingReplica).failures[0]!;
	const hasFewer = remedies.some(({ price }) =>
		price.work.some(({ served, original }) => served < 0.9 * original.served),
	);
	expect(hasFewer).toBe(true);
	expect(remedies.map(({ price }) => price.text)).toEqual(remedies.map(() => ""));
});
