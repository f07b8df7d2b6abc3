import type { ClusterView } from "../../../src/core/node-api.ts";

/** For testing an invariant's fold on facts alone. */
export const emptyCluster: ClusterView = { nodesWith: () => [], bootOf: () => null, wallUs: (_, atUs) => atUs };
