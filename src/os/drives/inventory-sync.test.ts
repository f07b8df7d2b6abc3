/** Reports that arrive in parts, late or twice must neither corrupt the coordinator's map nor delete a needed unit. */
import { expect, test } from "vitest";
import { DriveRun, dayUs } from "../../../test/support/services/drive-run.ts";
import type { NodeContext, PlainValue } from "../../core/node-api.ts";
import { readCoordinatorConfig } from "./config.ts";
import { createState } from "./coordinator-state.ts";
import { InventorySync } from "./inventory-sync.ts";
import type { ReportBody } from "./protocol.ts";

/** One node with two drives, and one stripe whose only unit is on drive 1. */
function setUp() {
	const sent: PlainValue[] = [];
	const send = (_to: string, _name: string, body: PlainValue): void => void sent.push(body);
	const ctx = { monoUs: () => 0, send } as unknown as NodeContext;
	const members = [{ name: "m1", region: "", rack: "", drives: 2, spares: 0 }];
	const state = createState(ctx, readCoordinatorConfig({ copies: "1" }), { members, stripes: 1 });
	const { tracker } = state;
	tracker.place(0, 1, 0);
	const sync = new InventorySync(ctx, state, {
		missing: (units) => void tracker.removePlaces(units, 0),
		found: (unit, drive) => void tracker.place(unit, drive, 0),
		lostOrders: () => undefined,
	});
	const report = (part: Partial<ReportBody>): void =>
		sync.report(0, { drives: [], dead: [], fitted: [], isFirst: false, isLast: false, life: 1, ...part });
	return { sync, report, sent, map: tracker.map };
}

test("a unit whose drive fails between two parts of a report is removed once", () => {
	const { sync, report, map } = setUp();
	report({ isFirst: true });
	sync.heartbeat(0, { dead: [1], fitted: [], making: [] });
	report({ drives: [[1, [0]]], isLast: true });
	expect(map.present(0)).toBe(0);
});

test("a unit in the late part of a report is found, although its node was considered dead in between", () => {
	const { sync, report, map } = setUp();
	report({ isFirst: true });
	sync.considerDead(0);
	report({ drives: [[1, [0]]], isLast: true });
	expect(map.holderOf(0)).toBe(1);
});

test("of two copies on one node, only the surplus one is deleted", () => {
	const { report, sent } = setUp();
	report({ drives: [0, 1].map((drive) => [drive, [0]]), isFirst: true, isLast: true });
	expect(sent).toEqual([{ units: [0], drive: 0 }]);
});

test("a restored unit stays on its drive when messages are duplicated", () => {
	const run = new DriveRun({ physics: { duplicateRatio: 1 }, story: [[dayUs, "fail drive m2 1"]], untilUs: 4 * dayUs });
	expect(run.actualCounts()).toEqual({ lost: 0, missing: 0, duplicated: 0 });
});
