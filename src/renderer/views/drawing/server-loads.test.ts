import { expect, test } from "vitest";
import { labPlan } from "../../../../test/support/runs/lab-run.ts";
import { isWithin, overlapArea } from "../../../drawing/geometry/boxes.ts";
import { pagePalette as palette } from "../../../drawing/palette.ts";
import { SvgSurface } from "../../../drawing/svg-surface.ts";
import { required } from "../../../shared/errors.ts";
import { computeServerLoads, hasManyServers } from "./server-loads.ts";
import { paintServer, placeServers } from "./server-painter.ts";

test("shows each web server's load and queue, and excludes crashed ones from the totals", () => {
	const plan = labPlan("fifty-servers", { parameters: { servers: "3" } });
	const loads = computeServerLoads(
		plan,
		[
			{ status: "up", hasRates: true, utilisationRatio: 1 },
			{ status: "up", hasRates: true, utilisationRatio: 1 },
			{ status: "up", hasRates: true, utilisationRatio: 0.9 },
			{ status: "down", hasRates: false, utilisationRatio: 0 },
			{ status: "up", hasRates: true, utilisationRatio: 0.3 },
		],
		[1, 2, 3].map((node) => ({ node, length: 8 })),
	);
	expect([loads.upCount, loads.loadPercent, loads.waitingCount]).toEqual([2, 60, 7]);
	expect(
		loads.servers.map(({ name, status, loadRatio, waitingCount }) => [name, status, loadRatio, waitingCount]),
	).toEqual([
		["web-1", "up", 0.9, 7],
		["web-2", "down", null, 0],
		["web-3", "up", 0.3, 0],
	]);
});

test("only many servers are drawn in rows", () => {
	expect(
		[labPlan("fifty-servers"), labPlan("fifty-servers", { parameters: { servers: "1" } }), labPlan("front-door")].map(
			hasManyServers,
		),
	).toEqual([true, false, false]);
});

test.each([12, 36, 60, 200])("%i servers and their queues fit the drawing without overlapping", (count) => {
	const size = { width: 620, height: 240 };
	const boxes = placeServers(count, size).flatMap(({ body, queue }) => [body, queue]);
	expect(boxes.filter((box) => !isWithin(box, size))).toEqual([]);
	expect(boxes.filter((box) => boxes.some((other) => other !== box && overlapArea(box, other) > 0))).toEqual([]);
});

test.each([0, 1, 20, 100])("each of %i waiting visitors is a dot, or counted above the dots", (waitingCount) => {
	const place = required(placeServers(36, { width: 800, height: 220 })[0], "a place");
	const surface = new SvgSurface("test");
	const look = { node: 2, name: "web-1", status: "up", loadRatio: 1, isMarked: false, isAtLimit: false } as const;
	paintServer({ surface, palette }, place, { ...look, waitingCount });
	const svg = surface.take();
	expect(svg.split("<circle").length - 1 + Number(/>\+(\d+)</.exec(svg)?.[1] ?? 0)).toBe(waitingCount);
});
