/** The groups of faults in which services state their guarantees. Pure. */
import type { FaultKind } from "../shared/search/fault-kinds.ts";

export type Kinds = readonly FaultKind[];

export const crashes: Kinds = ["crash", "powerCut"];
export const diskFaults: Kinds = ["wipe", "fullDisk"];
export const losses: Kinds = ["partition", "isolate", "cut", "oneWay", "loss", "drop", "failRequests"];
/** These keep the order of a link's messages, which `delay` and `duplicate` do not. */
export const stalls: Kinds = ["pause", "clog", "slow", "slowDisk"];
export const clockFaults: Kinds = ["clock", "drift"];
export const networkFaults: Kinds = [...losses, ...stalls, "delay", "duplicate"];
