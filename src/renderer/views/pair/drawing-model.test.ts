import { expect, test } from "vitest";
import { labPlan } from "../../../../test/support/lab-run.ts";
import type { ProjectionSnapshot } from "../../../shared/events/snapshot.ts";
import { buildPairModel } from "./drawing-model.ts";

test("the link between servers in different partition groups is shown as cut", () => {
	const plan = labPlan("split-brain", { variant: "no-faults" });
	const connected = {
		virtualUs: 1,
		nodes: plan.nodes.map(() => ({ status: "up" })),
		links: plan.links.map(() => ({ forward: "up", backward: "up" })),
		partition: null,
	} as unknown as ProjectionSnapshot;
	const first = plan.nodes.findIndex(({ name }) => name === "server-1");
	const partition = [[first], plan.nodes.flatMap((_, node) => (node === first ? [] : [node]))];
	const statusIn = (view: ProjectionSnapshot): string =>
		buildPairModel({ plan, facts: [], view, selectedEvent: null, isHidden: () => false }).linkStatus;
	expect([statusIn(connected), statusIn({ ...connected, partition })]).toEqual(["up", "cut"]);
});
