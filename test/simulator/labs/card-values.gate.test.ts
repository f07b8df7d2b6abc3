/** A lab's `card` section: where its values and its suggestion apply, and all that it leaves alone. */
import { expect, test } from "vitest";
import { recoverOverrides } from "../../../src/engine/run/recover-overrides.ts";
import { applyEdit } from "../../../src/lab-editor/edits/apply-edit.ts";
import type { LabEdit } from "../../../src/lab-editor/model.ts";
import { completePlan } from "../../../src/main/run/complete-plan.ts";
import { runArguments } from "../../../src/main/run/run-arguments.ts";
import { serviceProfiles, serviceTables } from "../../../src/os/registry.ts";
import { withoutCardValues } from "../../../src/renderer/features/start/state/parameter-values.ts";
import { describeLab, type LabOverrides } from "../../../src/shared/lab/compile.ts";
import { withoutPresentation } from "../../../src/shared/lab/presentation-text.ts";
import { toStoredPlan } from "../../../src/shared/plan/plan.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

const plainLab = `id: cards
title: Cards
shows: Cards.
duration: 1s
parameters:
  - { name: servers, title: Servers, type: integer, default: 3, min: 1, max: 5 }
  - { name: latency, title: Latency, type: duration, default: 1ms, min: 1ms, max: 1s }
nodes:
  - { name: "web-{n}", count: "\${servers}", services: [{ service: echo }] }
links:
  - { between: [web-*, web-*], latency: "\${latency}" }
variants:
  - { id: other, title: Other }
freePlay:
  experiment: Crash any server.
`;
const cardLab = `${plainLab}
card:
  parameters: { servers: 2, latency: 0.5s }
  experiment: Crash both servers.
`;
const values = { servers: "2", latency: "500ms" };

const compile = (overrides: LabOverrides, text = cardLab) => labPlan("cards", overrides, text);
const descriptionOf = (text: string) => describeLab(text, "lab.yaml", serviceProfiles);

test("the section changes neither the scenario, nor plain free play, nor the lab's identity", () => {
	for (const freePlay of [false, true]) expect(compile({ freePlay })).toEqual(compile({ freePlay }, plainLab));
	expect(withoutPresentation(cardLab)).toBe(plainLab);
});

test("the values are described in their canonical spelling", () => {
	expect(descriptionOf(cardLab.replace("{ servers: 2", "{ Servers: 2")).cardValues).toEqual(values);
});

test.each<[LabOverrides, string]>([
	[{ parameters: values }, "Crash both servers."],
	[{ parameters: { ...values, servers: "4" } }, "Crash any server."],
	[{ parameters: values, variant: "other" }, "Crash any server."],
])("free play with %j suggests: %s", (overrides, experiment) => {
	expect(compile({ ...overrides, freePlay: true }).freePlay?.experiment).toBe(experiment);
});

test("a saved run is repeated with all its values, and its scenario gets only those that the user changed", () => {
	const plan = toStoredPlan(compile({ freePlay: true, parameters: { ...values, servers: "4" } }));
	const overrides = recoverOverrides(serviceTables, plan, cardLab);
	expect(runArguments({ lab: "cards", seed: 1, overrides }).join(" ")).toBe(
		"run cards --seed 1 --free-play --set servers=4 --set latency=500ms",
	);
	expect(withoutCardValues(overrides.parameters ?? {}, descriptionOf(cardLab))).toEqual({ servers: "4" });
});

test.each([
	["{ parameters: { server: 2 } }", /unknown parameter: server.*servers/],
	["{ parameters: { servers: 6 } }", /from 1 to 5 for servers/],
	["{ servers: 2 }", /unknown key "servers"/],
	["{ experiment: [A, B, C, D] }", /at most 3|up to three/],
	["{ experiment: [] }", /at least one|up to three/],
	["{ experiment: [{ text: A, faults: 0 }] }", /from 1 to 100/],
	["{ spares: [{ nodes: web-* }] }", /count/],
])("the section %s is refused", (card, message) => {
	expect(() => compile({}, `${plainLab}card: ${card}`)).toThrow(message);
});

test.each<[LabEdit, object]>([
	[
		{ kind: "rename", path: ["parameters", 0], name: "size" },
		{ size: "2", latency: "500ms" },
	],
	[{ kind: "remove", path: ["parameters", 0] }, { latency: "500ms" }],
])("the values follow the edit %j", (edit, expected) => {
	// The editor removes only a parameter that the cluster does not use.
	const result = applyEdit(cardLab.replace(/count: ".*?"/, "count: 3"), edit);
	if (!result.isApplied) throw new Error(result.message);
	expect(descriptionOf(result.text).cardValues).toEqual(expected);
});

const spareLab = `${plainLab}
card:
  parameters: { servers: 2 }
  speed: 0.5
  spares: [{ nodes: web-*, count: 2 }]
  experiment:
    - { text: Crash both servers., faults: 2 }
    - Switch a spare on.
`;
const fromCard = { freePlay: true, parameters: { servers: "2" } };
const sparesIn = (text: string) =>
	compile(fromCard, text).nodes.flatMap(({ name, startsOff }) => (startsOff ? name : []));

test("spares and the speed come only with the card's values", () => {
	expect(sparesIn(spareLab)).toEqual(["web-3", "web-4"]);
	expect(compile(fromCard, spareLab).freePlay?.speed).toBe(0.5);
	expect(compile({ freePlay: true }, spareLab)).toEqual(compile({ freePlay: true }, plainLab));
});

test("a session stores only the first experiment, and gets the others from its lab", () => {
	const plan = compile(fromCard, spareLab);
	expect(plan.experiments?.map(({ faults }) => faults)).toEqual([2, 1]);
	expect(JSON.stringify(toStoredPlan(plan))).not.toContain("Switch a spare on.");
	expect(completePlan(toStoredPlan(plan), spareLab)).toEqual(plan);
});

test("the spares follow their group's new name, and the experiments stay as written", () => {
	const result = applyEdit(spareLab, { kind: "rename", path: ["nodes", 0], name: "app-{n}" });
	if (!result.isApplied) throw new Error(result.message);
	expect(sparesIn(result.text)).toEqual(["app-3", "app-4"]);
	expect(result.text).toContain(spareLab.slice(spareLab.lastIndexOf("  experiment:")));
});
