/**
 * What the window knows of each folder in `all-descriptors.ts`: its `profiles`, and its `captions` if it has any. A
 * folder's `captions.ts` exports both.
 */
// biome-ignore-all lint/performance/noReExportAll: each module is one entry of the list
export * as balancer from "./balancer/captions.ts";
export * as broadcast from "./broadcast/captions.ts";
export * as cache from "./cache/captions.ts";
export * as carts from "./carts/captions.ts";
export * as chatter from "./chatter/profile.ts";
export * as commit from "./commit/captions.ts";
export * as coupling from "./coupling/captions.ts";
export * as crowd from "./crowd/profile.ts";
export * as database from "./database/captions.ts";
export * as deadlock from "./deadlock/captions.ts";
export * as drives from "./drives/captions.ts";
export * as edge from "./edge/captions.ts";
export * as elections from "./elections/captions.ts";
export * as exercises from "./exercises/profile.ts";
export * as files from "./files/captions.ts";
export * as gossip from "./gossip/captions.ts";
export * as jobs from "./jobs/captions.ts";
export * as logicalClocks from "./logical-clocks/captions.ts";
export * as maelstrom from "./maelstrom/profile.ts";
export * as membership from "./membership/captions.ts";
export * as misbehaving from "./misbehaving/profile.ts";
export * as mutualExclusion from "./mutual-exclusion/captions.ts";
export * as pair from "./pair/captions.ts";
export * as paxos from "./paxos/captions.ts";
export * as ping from "./ping/profile.ts";
export * as process from "./process/profile.ts";
export * as program from "./program/captions.ts";
export * as queue from "./queue/captions.ts";
export * as quorumStore from "./quorum-store/captions.ts";
export * as search from "./search/captions.ts";
export * as shell from "./shell/captions.ts";
export * as snapshot from "./snapshot/captions.ts";
export * as store from "./store/captions.ts";
export * as storeLoad from "./store-load/profile.ts";
export * as tickets from "./tickets/captions.ts";
export * as timeSync from "./time-sync/profile.ts";
export * as webServer from "./web-server/captions.ts";
