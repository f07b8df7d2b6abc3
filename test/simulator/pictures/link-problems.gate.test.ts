/** The label of a link's problem stands at that link, also in the small drawings of a comparison. */
import { expect, test } from "vitest";
import { inflate, polylineCrosses } from "../../../src/drawing/geometry/boxes.ts";
import { linkLines } from "../../../src/drawing/topology/link-lines.ts";
import { required } from "../../../src/shared/errors.ts";
import { flowCanvases, layOutRun, paintScene, snapshotsOf } from "../../support/drawing/flow-picture.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

const plan = labPlan("split-brain", { freePlay: true, parameters: { clock: "time-of-day" } });
const { scene } = required(snapshotsOf(plan, ["2s clock server-2 +4s"], [5_000_000])[0], "a snapshot");
const halves = [
	{ width: 511, height: 518 },
	{ width: 639, height: 460 },
];

test.each([...halves, ...Object.values(flowCanvases)])(
	"ignored heartbeats are labelled at $width by $height",
	(size) => {
		const { layout, texts } = paintScene(layOutRun(plan, size), scene);
		const link = required(
			linkLines(layout, scene).find(({ problem }) => problem !== undefined),
			"the link",
		);
		const lanes = layout.idleLanes;
		const rows = texts.filter(({ text }) => /^(heartbeats|ignored|clocks differ)/.test(text));
		expect(rows.map(({ text }) => text).join(" ")).toMatch(/^heartbeats ignored/);
		expect(lanes.length).toBeGreaterThan(0);
		expect(rows.filter(({ box }) => lanes.some(({ points }) => polylineCrosses(points, box)))).toEqual([]);
		expect(rows.some(({ box }) => polylineCrosses(link.points, inflate(box, 30)))).toBe(true);
		const rates = texts.filter(({ text }) => text.endsWith("a second"));
		expect(rates.filter(({ box }) => polylineCrosses(link.points, box))).toEqual([]);
	},
);
