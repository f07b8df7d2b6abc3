import { expect, test } from "vitest";
import { labPlan } from "../../../../test/support/runs/lab-run.ts";
import { computeServerLoads, hasManyServers } from "./server-loads.ts";

test("shows each web server's load and excludes crashed ones from the mean", () => {
	const plan = labPlan("fifty-servers", { parameters: { servers: "3" } });
	const loads = computeServerLoads(plan, [
		{ status: "up", hasRates: true, utilisationRatio: 1 },
		{ status: "up", hasRates: true, utilisationRatio: 1 },
		{ status: "up", hasRates: true, utilisationRatio: 0.9 },
		{ status: "down", hasRates: false, utilisationRatio: 0 },
		{ status: "up", hasRates: true, utilisationRatio: 0.3 },
	]);
	expect([loads.upCount, loads.loadPercent]).toEqual([2, 60]);
	expect(loads.cells.map(({ name, tone, fillRatio, icon }) => [name, tone, fillRatio, icon])).toEqual([
		["web-1", "bad", 0.9, null],
		["web-2", "bad", 0, "down"],
		["web-3", "good", 0.3, null],
	]);
});

test("only many servers need a grid", () => {
	expect(
		[labPlan("fifty-servers"), labPlan("fifty-servers", { parameters: { servers: "1" } }), labPlan("front-door")].map(
			hasManyServers,
		),
	).toEqual([true, false, false]);
});
