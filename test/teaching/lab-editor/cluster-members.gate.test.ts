/** Servers that join a cluster, or leave it, after its faults and checks were written. */
import { expect, test } from "vitest";
import { findMissingTarget } from "../../../src/lab-editor/advice/orphans.ts";
import type { LabEdit } from "../../../src/lab-editor/model.ts";
import { rawAt } from "../../../src/lab-editor/raw-data.ts";
import { editsFor } from "../../../src/lab-editor/scenario/track-edits.ts";
import { rowLabel } from "../../../src/renderer/features/lab-editor/scenario/row-wording.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { catalogue, edit, outlineOf } from "./editing.ts";
import { trackOf } from "./track-truth.ts";

function lab(lines: readonly string[], check = "crashes <= 9"): string {
	return `id: members
title: Members
shows: Members.
duration: 10s
nodes:
  - { name: "raft-{n}", count: 3, role: database, services: [{ service: store, config: { electionTimeout: 300ms } }] }
  - { name: web, role: web, services: [{ service: web-server }] }
links:
  - { between: [raft-*, raft-*], latency: 1ms }
  - { between: [web, raft-*], latency: 1ms }
checks:
  - { id: own, expression: "${check}", shows: Own. }
scenario:
${lines.map((line) => `  - ${line}\n`).join("")}`;
}

const addDatabase: LabEdit = { kind: "addPart", part: "raft" };
const addToWeb: LabEdit = { kind: "addService", path: ["nodes", 1], service: "store" };
const addCluster: LabEdit = { kind: "addReadyPart", part: "raft-cluster" };

test.each([
	["3s crash leader of raft-*", addDatabase, "3s crash leader of role:database"],
	["3s pause followers of raft-* for 1s", addCluster, "3s pause followers of role:database for 1s"],
	["3s cut leader of raft-* raft-*", addDatabase, "3s cut leader of role:database role:database"],
	["3s slow raft-* 2x", addToWeb, "3s slow raft-* 2x"],
	["3s partition {raft-*} {web}", addToWeb, "3s partition {raft-*} {web}"],
	["3s crash leader of raft-*", addToWeb, "3s crash leader of *"],
	["3s crash raft-1 raft-2", addDatabase, "3s crash raft-1 raft-2"],
])("%j after %j is %j", (line, addition, expected) => {
	const text = edit(lab([line]), addition);
	expect(rawAt(outlineOf(text).data, ["scenario", 0])).toBe(expected);
	const stores = labPlan("", {}, text).nodes.flatMap(({ services }) =>
		services.filter(({ service }) => service === "store"),
	);
	expect(stores.length).toBeGreaterThan(3);
	for (const store of stores) expect(store).toEqual(stores[0]);
});

test("a check of the whole cluster follows it, and the track still says “the leader”", () => {
	const check = (pattern: string): string =>
		`time of fact raft.leader of ${pattern} <= 1s after crash leader of ${pattern}`;
	const text = edit(lab(["3s crash leader of raft-*", "4s slow raft-* 2x"], check("raft-*")), addDatabase);
	expect(labPlan("", {}, text).checks[0]?.expression).toBe(check("role:database"));
	const { rows, scenario } = trackOf(text);
	expect(rows.map((row) => rowLabel(row, scenario))).toEqual(["Crash the leader", "Slow all database nodes 2x"]);
});

test("a new fault on a full track does not begin at the instant of another", () => {
	const offer = { id: "pause", label: "Pause", icon: "command", kind: "pause", values: "" } as const;
	const target = { kind: "nodes", members: ["leader of raft-*"] } as const;
	expect(
		editsFor(trackOf(lab(["3s crash leader of raft-* for 6s"])), { kind: "add", offer, target }, catalogue),
	).toMatchObject({
		edits: [{ lines: ["4s pause leader of raft-* for 2.5s"] }],
	});
});

test.each([
	["when crashes of web >= 1 then crash raft-1 raft-9 for 1s", "raft-9"],
	["3s cut raft-1 gone for 1s", "gone"],
	["3s cut raft-1 raft-1 for 1s", undefined],
])("the missing node of %j is %j", (line, name) => {
	const text = lab([line]);
	expect(findMissingTarget(outlineOf(text), trackOf(text).scenario, ["scenario", 0])?.target).toBe(name);
});

test("new nodes with a program do not become judges", () => {
	const judged = lab(["3s crash web"]).replace("service: web-server", "service: ./program.js, judge: true");
	expect(edit(judged, { kind: "addPart", part: "program" }).match(/judge: true/g)).toHaveLength(1);
});
