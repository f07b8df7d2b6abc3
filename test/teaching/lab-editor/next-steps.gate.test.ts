import * as fc from "fast-check";
import { expect, test } from "vitest";
import { checkLab } from "../../../src/lab-editor/advice/check-lab.ts";
import { findEmptyRegion, findNextSteps, isUnfinished } from "../../../src/lab-editor/advice/next-steps.ts";
import type { LabEdit, LabProblem, PartKind } from "../../../src/lab-editor/model.ts";
import { registry } from "../../../src/os/registry.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { catalogue, edit, linksOf, outlineOf, templateText } from "./editing.ts";
import { observeTraffic } from "./traffic.ts";

/** An arbitrary choice of parts can leave a server without a client. */
const problemsOf = (text: string): readonly LabProblem[] =>
	checkLab({ text, services: registry.values() }).problems.filter(({ cause }) => cause?.code !== "service-unused");
const lostMessages = (text: string): number => observeTraffic(labPlan("lab", {}, text), 1_500_000).lostWithoutPath;
const withParts = (parts: readonly PartKind[]): string =>
	edit(templateText("empty"), ...parts.map((part): LabEdit => ({ kind: "addPart", part })));

function mistakesOf(text: string): readonly string[] {
	const outline = outlineOf(text);
	return problemsOf(text)
		.filter(
			({ severity, from, cause }) =>
				severity === "error" && !isUnfinished(outline, catalogue, { path: outline.pathAt(from), cause }),
		)
		.map(({ message }) => message);
}

/** Presses the button of the next step until there is none. No state on the way has a mistake. */
function finish(start: string): string {
	let text = start;
	for (let presses = 0; presses < 12; presses++) {
		expect(mistakesOf(text)).toEqual([]);
		const [step] = findNextSteps(outlineOf(text), catalogue);
		if (step === undefined) return text;
		text = edit(text, step.edit);
	}
	throw new Error(`the steps do not end:\n${text}`);
}

test("the next steps turn any choice of parts into a lab that runs and loses no message", async () => {
	const part = fc.constantFrom<PartKind>(
		"client",
		"balancer",
		"server",
		"group",
		"database",
		"raft",
		"monitor",
		"switch",
		"region",
	);
	const property = fc.property(fc.array(part, { maxLength: 5 }), (parts) => {
		// A second database is a replica, which is rightly warned that it has no monitor.
		const text = finish(withParts(parts.filter((part, index) => part !== "database" || parts.indexOf(part) === index)));
		expect(problemsOf(text)).toEqual([]);
		expect(lostMessages(text)).toBe(0);
	});
	await fc.assert(property, { seed: 37, numRuns: 20 * Number(process.env.QUORATE_SEEDS ?? 1) });
});

test("a client that was added before the balancer is linked to the balancer", () => {
	expect(linksOf(finish(withParts(["server", "server", "client"])))).toEqual([
		"balancer crowd",
		"balancer web-1",
		"balancer web-2",
	]);
});

test("a wrong name is a mistake, although the lab is unfinished", () => {
	const text = withParts(["client", "server"]).replace("target: web-1", "target: wbe-1");
	expect(mistakesOf(text)).toEqual([expect.stringContaining("wbe-1")]);
});

/** Three servers, and a client that is linked to one of them. */
const oneDoor = (server: string, client: string): string => `id: a
title: A
shows: A.
duration: 2s
nodes:
  - { name: "db-{n}", count: 3, services: [{ service: ${server} }] }
  - { name: crowd, services: [{ service: ${client} }] }
links:
  - { between: [db-*, db-*], latency: 1ms }
  - { between: [crowd, db-3], latency: 20ms } # the door
`;

test.each([
	["store", "store-load"],
	["quorum-store", "quorum-client"],
	["store", "cart-server"],
	["gossip", "gossip"],
	["web-server", "balancer, config: { servers: db-* }"],
])("a node that reaches one of three %s nodes gets a warning from %s, whose step widens the link", (server, client) => {
	const text = oneDoor(server, client);
	expect(problemsOf(text)).toContainEqual(
		expect.objectContaining({
			severity: "warning",
			line: 7,
			message: expect.stringMatching(/^crowd cannot reach db-1 and db-2,/),
		}),
	);
	const linked = finish(text);
	expect(linked).toContain("{ between: [crowd, db-*], latency: 20ms } # the door");
	expect(problemsOf(linked)).toEqual([]);
	expect(lostMessages(linked)).toBe(0);
});

test.each([
	["store", true],
	["membership", true],
	["mutual-exclusion", true],
	["mutual-exclusion, config: { algorithm: central }", false],
	["time-sync", false],
])("a star of %s nodes gets a warning exactly if its run loses messages", (service, isLossy) => {
	const text = `id: a\ntitle: A\nshows: A.\nduration: 2s
nodes: [{ name: "n-{n}", count: 4, services: [{ service: ${service} }] }]
links: [{ between: [n-1, n-*], latency: 1ms }]`;
	expect([problemsOf(text).length > 0, lostMessages(text) > 0]).toEqual([isLossy, isLossy]);
});

test("a client whose servers were deleted is offered new ones", () => {
	const text = edit(oneDoor("store", "store-load"), { kind: "remove", path: ["nodes", 0] });
	expect(findNextSteps(outlineOf(text), catalogue)).toMatchObject([{ kind: "addProvider", provider: "store" }]);
	expect(problemsOf(finish(text))).toEqual([]);
});

test.each(["quorum", "lease", "stonith"])("the next step gives the guard %s the helper that it needs", (guard) => {
	const pair = edit(templateText("empty"), { kind: "addReadyPart", part: "failover-pair" });
	const text = edit(
		pair,
		{ kind: "removeVertex", name: "witness" },
		{ kind: "set", path: ["nodes", 2, "services", 0, "config", "guard"], value: guard },
	);
	expect(problemsOf(text)).not.toEqual([]);
	expect(problemsOf(finish(text))).toEqual([]);
	expect(finish(text)).toContain(`guard: ${guard}`);
});

test("a region counts as empty until a node is in it", () => {
	const text = withParts(["server", "region"]);
	expect(findEmptyRegion(outlineOf(text))).toBe("region-1");
	const filled = edit(text, { kind: "setRegion", names: ["web-1"], region: "region-1" });
	expect(findEmptyRegion(outlineOf(filled))).toBeUndefined();
});
