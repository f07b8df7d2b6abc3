/** The schema of `Traffic`, which documents the fields. Pure. */
import { count, list, nodeIndex, timeUs, z } from "../shared/encoding/schema.ts";
import { flowFailures, flowsMax } from "../shared/events/traffic.ts";
import { nodesMax } from "../shared/plan/plan.ts";

const flow = z.strictObject({
	from: nodeIndex,
	to: nodeIndex,
	count,
	servedCount: count,
	failedCount: count,
	isUncertain: z.literal(true).optional(),
	isFailing: z.boolean(),
	failure: z.enum(flowFailures).optional(),
});

const backlog = z.strictObject({ node: nodeIndex, length: count, abandonedCount: count, oldestWaitUs: timeUs });

export const trafficView = z.strictObject({ flows: list(flow, flowsMax), backlogs: list(backlog, nodesMax) });
