/** The queues in a lesson's drawing of many web servers, compared with the servers' own counts. */
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { readCaptions } from "../../../src/drawing/run-captions.ts";
import { createTrafficFold } from "../../../src/main/simulation/traffic-folds.ts";
import { captionsByName, serviceProfiles } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import { computeServerLoads } from "../../../src/renderer/views/drawing/server-loads.ts";
import { required } from "../../../src/shared/errors.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

test("each server is drawn with the requests that wait for its worker", () => {
	const plan = labPlan("front-door", { variant: "no-admission", parameters: { servers: "12", ratePerSecond: "2900" } });
	const kernel = new Kernel({ plan, seed: 42, executor: new InlineExecutor(registry) });
	const projection = new Projection(plan, serviceProfiles);
	const fold = required(createTrafficFold(plan, "full"), "a fold");
	kernel.log.observe({
		onEvent(words, offset, index) {
			projection.apply(words, offset, index);
			fold.onEvent(words, offset);
		},
	});
	for (const untilUs of [500_000, 1_000_000, 1_500_000]) {
		kernel.advance({ untilUs });
		projection.advanceTo(untilUs);
		const cluster = projection.snapshot();
		const { backlogs } = readCaptions({ plan, facts: [], cluster, traffic: fold.at(untilUs) }, captionsByName);
		const { servers, waitingCount } = computeServerLoads(plan, cluster.nodes, backlogs);
		expect(servers.map((server) => server.waitingCount)).toEqual(
			servers.map(({ node }) => kernel.inspect(node)?.["web-server"]?.waiting),
		);
		expect(waitingCount).toBeGreaterThan(servers.length);
	}
});
