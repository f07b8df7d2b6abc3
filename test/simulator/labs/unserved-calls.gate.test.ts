import { expect, test } from "vitest";
import { checkLab } from "../../../src/lab-editor/advice/check-lab.ts";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { registry, serviceProfiles } from "../../../src/os/registry.ts";
import { assessSituation } from "../../../src/renderer/features/run/status/situation.ts";
import { describeSituation } from "../../../src/renderer/features/run/status/status-sentence.ts";
import { compileLab } from "../../../src/shared/lab/compile.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { runApi } from "../../programs/program-run.ts";
import { accountOf } from "../../support/runs/account.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";

const lab = `id: wrong
title: Wrong
shows: The visitors ask a node that is no web server.
duration: 3s
nodes:
  - { name: "crowd-{n}", count: 2, services: [{ service: crowd, config: { target: db } }] }
  - { name: db, services: [{ service: echo }] }
  - { name: other }
links:
  - { between: [db, [crowd-*, other]], latency: 1ms }
`;

test("the compiler warns once for a group, and names the services that would answer", () => {
	expect(compileLab({ text: lab, fileName: "lab.yaml", services: registry.values() }).warnings).toEqual([
		"lab.yaml:6:58: no service on db answers http.request from crowd-1; " +
			"it needs one of balancer, cart-server, edge, origin, web-server",
	]);
});

test("the editor says it once, and does not advise a link to such a node", () => {
	for (const text of [lab, lab.replace(", services: [{ service: echo }]", "")])
		expect(checkLab({ text, services: registry.values() }).problems).toMatchObject([
			{ severity: "warning", cause: { code: "receiver-unserved", node: "crowd-1" } },
		]);
});

test("the account tells it once, and the status sentence gives it", () => {
	const plan = labPlan("wrong", {}, lab);
	expect(accountOf(plan).filter((text) => /no service/i.test(text))).toEqual([
		"no service on db answered http.request",
	]);
	const account = new RunAccount(plan, registry);
	const { events } = runPlan(plan, 1, { observers: [account] });
	const healthAt = (atUs: number) => ({ ...account.healthAt({ atUs, reachedUs: plan.untilUs }), eventCount: events });
	expect(healthAt(0).unhandled).toBeUndefined();
	const health = healthAt(plan.untilUs);
	const projection = new Projection(plan, serviceProfiles);
	runPlan(plan, 1, { observers: [{ onEvent: (words, start, index) => projection.apply(words, start, index) }] });
	const snapshot = { view: projection.snapshot(), checks: [] };
	const situation = assessSituation({ plan, snapshot, health, account: "current", conclusion: undefined });
	expect(describeSituation(situation, plan).text).toBe("visits are failing. No service on db answers http.request.");
});

test("a program's own log line is not taken for the runtime's", () => {
	const { plan } = runApi('console.warn("no service here handles messages from programs");');
	expect(accountOf(plan).join()).not.toMatch(/no service/i);
});
