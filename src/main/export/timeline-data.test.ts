import { expect, test } from "vitest";
import { drain, TimelineRun } from "../../../test/support/drawing/timeline-run.ts";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { required } from "../../shared/errors.ts";
import type { ExportFilter } from "./source.ts";
import { readTimelineData } from "./timeline-data.ts";

test("a range has the arrow of a message that is in transit throughout it", () => {
	const plan = labPlan("ping");
	const { session } = new TimelineRun(plan).finish();
	const arrowsIn = (filter: ExportFilter) =>
		drain(readTimelineData(session, { filter, nodes: [...plan.nodes.keys()], eventsMax: 10_000, buckets: 10 })).arrows;
	const first = required(arrowsIn({ toUs: 2_000_000 })[0], "a message");
	expect(arrowsIn({ fromUs: first.sentUs + 1, toUs: first.endUs - 1 })).toContainEqual(first);
	expect(arrowsIn({ fromUs: first.endUs + 1, toUs: first.endUs + 2 })).not.toContainEqual(first);
});
