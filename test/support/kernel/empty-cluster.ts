import type { ClusterView } from "../../../src/core/node-api.ts";
import { requireAttachment } from "../../../src/shared/plan/attachments.ts";

/** For testing an invariant's fold on facts alone. */
export const emptyCluster: ClusterView = {
	nodesWith: () => [],
	bootOf: () => null,
	wallUs: (_, atUs) => atUs,
	attachment: (id) => requireAttachment(undefined, id),
};
