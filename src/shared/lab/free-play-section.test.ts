import { expect, test } from "vitest";
import { basicLab, compile, compileError, labWithParameters } from "../../../test/support/runs/lab-text.ts";
import { endlessUs } from "../plan/free-play.ts";

const freePlay = true;
const section = `freePlay:
  experiment: Crash web-1.
  speed: 0.2
  parameters: { servers: 3, latency: 50ms }
  services: [{ nodes: web-*, service: web-server, config: { port: 81 } }]
  commands: [2s ask crowd "begin"]
  actions: [{ title: Serve, nodes: web-*, ask: serve }]
  keepChecks: [up]
`;
const lab = labWithParameters + section;

test("the section does not change the scenario's plan", () => {
	expect(compile(lab)).toEqual(compile(labWithParameters));
});

test("free play has no end, and the section's commands, checks and buttons", () => {
	const plan = compile(lab, { freePlay });
	expect(plan.untilUs).toBe(endlessUs);
	expect(plan.story).toEqual([{ atUs: 2_000_000, line: 'ask crowd "begin"' }]);
	expect(plan.checks.map(({ id }) => id)).toEqual(["up"]);
	expect(plan.freePlay?.actions).toEqual([{ title: "Serve", nodes: [1, 2, 3], request: "serve" }]);
});

test("a variant applies on top of the section, and the user's values on top of both", () => {
	expect(compile(lab, { freePlay, variant: "many" }).parameters).toMatchObject({ servers: 4, latency: "50ms" });
	expect(compile(lab, { freePlay, variant: "many", parameters: { servers: "5" } }).nodes).toHaveLength(6);
	const broken = compile(lab, { freePlay, variant: "broken" });
	expect(broken.nodes[1]?.services[0]?.config).toMatchObject({ port: 81 });
	expect(broken.nodes[2]?.services[0]?.config).not.toHaveProperty("port");
	expect(broken.story).toHaveLength(1);
});

test("by default, only the checks that hold at every moment are kept", () => {
	const text = `${basicLab}checks:
  - { id: served, expression: errors of visit == 0, shows: A. }
  - { id: soon, expression: answered 100% of visit within 1s, shows: B. }
  - { id: early, expression: errors of visit == 0 before 5s, shows: C. }
  - { id: few, expression: errors of visit <= 3, shows: D. }
  - { id: busy, expression: throughput of visit >= 10, shows: E. }
`;
	expect(compile(text, { freePlay }).checks.map(({ id }) => id)).toEqual(["served", "soon"]);
});

test.each([
	["keepChecks: [up]", "keepChecks: [upp]", "unknown check id: upp"],
	["nodes: web-*, ask", "nodes: db-*, ask", "no node matches db-*"],
	["speed: 0.2", "speed: 500", "expected a factor from 0.01 to 100, or max"],
	["servers: 3, latency", "servers: 30, latency", "expected a whole number from 1 to 5"],
])("a mistake in %s is reported", (right, wrong, message) => {
	expect(compileError(lab.replace(right, wrong), { freePlay }).message).toContain(message);
});
