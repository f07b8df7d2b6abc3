/** The oracle of every reason, by its code. A reason without one fails the tests. */
import { commitOracles } from "./commit.ts";
import { databaseOracles } from "./database.ts";
import { deliveryOracles } from "./delivery.ts";
import { groupOracles } from "./groups.ts";
import { lockOracles } from "./locks.ts";
import { oneComputerOracles } from "./one-computer.ts";
import type { Oracles } from "./oracle.ts";
import { pairOracles } from "./pair.ts";
import { pathOracles } from "./path.ts";
import { paxosOracles } from "./paxos.ts";
import { raftOracles } from "./raft.ts";
import { replicaOracles } from "./replicas.ts";
import { shopOracles } from "./shop.ts";
import { storageOracles } from "./storage.ts";
import { webOracles } from "./web.ts";

export const oracles: Oracles = {
	...pathOracles,
	...webOracles,
	...shopOracles,
	...raftOracles,
	...pairOracles,
	...commitOracles,
	...paxosOracles,
	...lockOracles,
	...groupOracles,
	...replicaOracles,
	...databaseOracles,
	...storageOracles,
	...oneComputerOracles,
	...deliveryOracles,
};
