/** The longer timeouts and other choices that `quorate why` tries for the services on a failure's path. */
import { describe, expect, test } from "vitest";
import { executeInline } from "../../../src/engine/run/headless-run.ts";
import { configWithDefaults, instancesOf } from "../../../src/engine/services/unsafe-settings.ts";
import { Explainer } from "../../../src/engine/why/explainer.ts";
import { earlyFindings } from "../../../src/engine/why/explanation-text.ts";
import { editsTowards, type SettingEdit, settingChange } from "../../../src/engine/why/lab-changes.ts";
import { observedRun } from "../../../src/engine/why/observed-run.ts";
import { pathValues, servicesOnPath } from "../../../src/engine/why/path-values.ts";
import type { SavedRun } from "../../../src/engine/why/saved-run.ts";
import { reportPartialViews } from "../../../src/main/batch/why/shown-failures.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import type { Explanation } from "../../../src/shared/batch/explanation.ts";
import type { Setting } from "../../../src/shared/lab/settings.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { tryParseDurationUs } from "../../../src/shared/units.ts";
import { labIds, labPlan, labText, reducedParameters } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";
import { explain, explainSaved, incident, saveRun } from "./explain-inline.ts";

const hastyChecks = `
id: hasty-checks
title: Busy servers miss their health checks
shows: The balancer takes out every server, although all of them still answer.
duration: 10s
regions: [{ name: lan, latency: 1ms }]
nodes:
  - name: crowd
    role: client
    region: lan
    services: [{ service: crowd, config: { target: balancer, ratePerSecond: 10, shape: uniform, timeout: 5s } }]
  - name: balancer
    region: lan
    services: [{ service: balancer, config: { maxUtilisation: off, tryTimeout: 4s, outstandingWork: 10s } }]
  - { name: "web-{n}", count: 2, role: web, region: lan, services: [{ service: web-server, config: { healthWork: 30ms } }] }
  - { name: "raft-{n}", count: 3, region: lan, services: [{ service: store }] }
scenario: [2s slow web-* 8x for 5s]
checks: [{ id: up, expression: errors of visit == 0, shows: No visit fails. }]
`;

test("servers that miss their health checks get a longer timeout", () => {
	const { failures, runCount } = explainSaved(saveRun(hastyChecks, { triesOtherValues: true }));
	const cure = failures.find(({ check }) => check === "up")?.remedies[0];
	expect(cure).toMatchObject({ setting: "healthTimeout: 800ms", isConfirmed: true, price: { text: "" } });
	const cured = labPlan("lab", {}, hastyChecks.replace("tryTimeout", "healthTimeout: 800ms, tryTimeout"));
	expect(new ToldRun(cured, { seed: 7 }).failedChecks).toEqual([]);
	const without = explain(hastyChecks);
	expect(without.failures.map(({ causes }) => causes)).toEqual(failures.map(({ causes }) => causes));
	expect(runCount - without.runCount).toBeLessThan(30);
});

/** The answer before each run. */
function partialAnswers(saved: SavedRun): readonly Explanation[] {
	const answers: Explanation[] = [];
	const explainer = new Explainer(serviceTables, saved);
	const experiments = explainer.experiments();
	for (let step = experiments.next(); step.done !== true;) {
		answers.push(explainer.result("cancelled"));
		const input = explainer.inputOf(step.value.trials[0]!);
		step = experiments.next([executeInline(engineContext, observedRun(serviceTables, input))]);
	}
	return answers;
}

test("the window and the command line show a confirmed cure while a cheaper one is searched for", () => {
	const saved = saveRun(incident("one-copy-acknowledged"), { triesOtherValues: true });
	const answers = partialAnswers(saved);
	const shown: (string | null)[] = [];
	const report = reportPartialViews(saved, ({ failures }) => void shown.push(failures[0]?.cure?.name ?? null));
	for (const answer of answers) report(answer);
	expect(shown.filter((name, index) => name !== shown[index - 1])).toEqual([null, "write: 2"]);
	const confirmedAt = answers.findIndex(({ failures }) => failures[0]?.remedies[0]?.isConfirmed);
	const printedAt = answers.findIndex((answer) =>
		earlyFindings(answer).some(({ text }) => /^Found a cure for .*: write: 2$/.test(text)),
	);
	expect([shown.indexOf("write: 2"), printedAt]).toEqual([confirmedAt, confirmedAt]);
});

test("the path has the services that the work passes through, and their monitor, but no others", () => {
	const plan = labPlan("lab", {}, hastyChecks);
	expect(servicesOnPath(serviceTables, plan, [0])).toEqual(["crowd", "balancer", "web-server"]);
	expect(servicesOnPath(serviceTables, plan, [])).toContain("store");
	const database = labPlan("primary-replicas");
	const client = database.nodes.findIndex(({ services }) => services.some(({ service }) => service === "db-client"));
	expect(servicesOnPath(serviceTables, database, [client])).toContain("db-monitor");
});

const { registry, unsafeSettings } = serviceTables;
const labs = labIds.map((id) => ({
	plan: labPlan(id, { parameters: reducedParameters[id] ?? {} }),
	labText: labText(id),
}));

/** The service in a built-in lab, or else added to the first node of one. */
function labWith(service: string): (typeof labs)[number] {
	const users = labs.filter(({ plan }) => instancesOf(service, plan).length > 0);
	const [lab] = users.toSorted((a, b) => a.plan.nodes.length - b.plan.nodes.length);
	if (lab !== undefined) return lab;
	const { plan, labText } = labs[0]!;
	const nodes = plan.nodes.with(0, { ...plan.nodes[0]!, services: [{ service, config: null }] });
	return { plan: { ...plan, nodes }, labText };
}

/** All that is tried for a service, from its lab and from each value of each of its choices. */
function triedEdits(service: string): readonly { readonly plan: Plan; readonly edit: SettingEdit }[] {
	const lab = labWith(service);
	const starts = (registry.get(service)?.settings ?? []).flatMap(({ key, type }) =>
		(type.kind === "choice" ? type.choices : []).map((value) => {
			const edits = instancesOf(service, lab.plan).map((target) => ({ target, key, value }));
			return settingChange(lab.plan, edits).plan;
		}),
	);
	return [lab.plan, ...starts].flatMap((plan) =>
		pathValues(serviceTables, { ...lab, plan }, [service])
			.flatMap((series) => Array.from({ [Symbol.iterator]: () => series }))
			.flatMap((change) => editsTowards(serviceTables, { plan, goal: change.plan }))
			.map((edit) => ({ plan, edit })),
	);
}

const isLoad = (service: string, key: string): boolean => {
	const { category, workloadSettings = [] } = registry.get(service)!;
	return category === "internal" || workloadSettings === "all" || workloadSettings.includes(key);
};

describe("over all settings of all services", () => {
	const tried = new Map([...registry.keys()].map((service) => [service, triedEdits(service)]));
	const settingOf = (service: string, key: string): Setting =>
		registry.get(service)!.settings!.find((setting) => setting.key === key)!;

	test("nothing is tried that belongs to the load, or that gives up a guarantee, and timeouts only grow", () => {
		for (const [service, edits] of tried)
			for (const { plan, edit } of edits) {
				const { target, key, value } = edit;
				const context = `${service} ${key}: ${String(value)}`;
				const before = configWithDefaults(serviceTables, target);
				const after = { ...before, [key]: value! };
				expect(isLoad(service, key), context).toBe(false);
				for (const rule of unsafeSettings.get(service)!.filter((one) => one.key === key))
					expect(rule.safeValue(after, instancesOf(service, plan).length, plan), context).toBeNull();
				if (settingOf(service, key).type.kind !== "choice")
					expect(tryParseDurationUs(String(value)), context).toBeGreaterThan(tryParseDurationUs(String(before[key]))!);
			}
	});

	test("each duration that is called a timeout is declared as one, unless it belongs to the load", () => {
		const undeclared = [...registry].flatMap(([service, { settings = [] }]) =>
			settings
				.filter(({ key, label, type }) => type.kind === "duration" && /timeout|patience/i.test(key + label))
				.filter(({ key, isTimeout }) => isTimeout !== true && !isLoad(service, key))
				.map(({ key }) => `${service} ${key}`),
		);
		expect(undeclared).toEqual([]);
	});

	// A new choice appears here. If it weakens a safety rule or hides facts from a check, list it in `neverCures`.
	test("these are the choices that are ever tried", () => {
		const lines = [...tried].flatMap(([service, edits]) => {
			const choices = edits.map(({ edit }) => edit).filter(({ key }) => settingOf(service, key).type.kind === "choice");
			return [...Map.groupBy(choices, ({ key }) => key)].map(
				([key, own]) => `${service} ${key}: ${[...new Set(own.map(({ value }) => value))].sort().join(" ")}`,
			);
		});
		expect(lines.sort()).toMatchInlineSnapshot(`
			[
			  "balancer algorithm: consistent-hash least-connections modulo-hash power-of-two weighted",
			  "balancer hashBy: path",
			  "balancer sticky: cookie off",
			  "broadcast order: causal",
			  "broadcast resend: on",
			  "cache leases: on",
			  "cart-server carts: database",
			  "cart-server write: compare-and-set",
			  "commit mistake: none",
			  "commit protocol: paxos",
			  "coupling-box atomics: on",
			  "coupling-lead onSilence: give-again",
			  "coupling-lead steps: counted-once",
			  "db-client monotonicReads: on",
			  "db-client readFrom: primary",
			  "db-client readOwnWrites: on",
			  "db-monitor acrossRegions: off",
			  "db-monitor placement: consistent modulo",
			  "db-monitor promote: in-sync",
			  "db-server acknowledge: in-sync",
			  "db-server deduplicate: on",
			  "deadlock detector: probes",
			  "deadlock lockOrder: ascending",
			  "drives-coordinator copies: 3 6+3",
			  "drives-coordinator placement: copysets random",
			  "drives-coordinator repair: on",
			  "drives-coordinator spread: region",
			  "edge cache: lfu lru off ttl",
			  "edge coalesce: on",
			  "edge serveStale: on-error while-refreshing",
			  "elections algorithm: bully ring",
			  "elections mistake: none",
			  "files-blocks checksums: on",
			  "files-blocks sync: on",
			  "files-steward checksums: on",
			  "files-steward layout: code copies",
			  "files-steward repairs: on",
			  "files-steward spread: regions",
			  "gossip mode: pull push push-pull",
			  "jobs atomicEffects: on",
			  "jobs balance: off on",
			  "jobs fencing: on",
			  "jobs placement: assigned taken",
			  "jobs takeOver: on",
			  "logical-clocks stamp: hybrid lamport",
			  "membership detector: fixed phi swim",
			  "membership mistake: none",
			  "membership targets: random round-robin",
			  "mutual-exclusion algorithm: central maekawa ricart-agrawala token-ring",
			  "mutual-exclusion mistake: none",
			  "name-service choose: any nearest",
			  "name-service healthChecks: on",
			  "pair clock: stopwatch",
			  "pair guard: quorum stonith",
			  "pair-database tokens: checked",
			  "pair-witness mistake: none",
			  "paxos-acceptor promises: disk",
			  "paxos-proposer mistake: none",
			  "power-switch noAnswer: unknown",
			  "queue-worker acknowledge: after",
			  "queue-worker idempotent: on",
			  "quorum-store readRepair: on",
			  "quorum-store sloppy: off",
			  "quorum-store sync: on",
			  "quorum-store versions: vector",
			  "search repeatAfter: p50 p90 p95 p99",
			  "snapshot mistake: none",
			  "store checkQuorum: on",
			  "store commitOldTerms: no",
			  "store preVote: on",
			  "store reads: index",
			  "store stickiness: on",
			  "store sync: on",
			  "ticket-server storage: disk",
			  "time-sync algorithm: berkeley cristian ntp",
			  "time-sync mistake: none",
			  "web-server breaker: on",
			  "web-server database: primary",
			  "web-server healthCheck: deep shallow",
			  "web-server invalidation: on",
			]
		`);
	});
});
