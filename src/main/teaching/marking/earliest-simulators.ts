/** Marks formats 1 and 2 identify their key only by a hash that also covers one of these simulators. Frozen. */

const servicesOf892db54 = `
	audience=1 balancer=1 bmc=1 broadcast=2 cart-server=1 chatter=3 commit=3 coupling-box=1 coupling-lead=2
	coupling-worker=1 crowd=1 deadlock=1 drives=1 drives-coordinator=3 echo=1 edge=1 elections=2 files-blocks=2
	files-steward=2 files-user=1 gossip=2 jobs=2 logical-clocks=3 membership=1 misbehaving=2 mutual-exclusion=2
	name-service=2 origin=1 pair=3 pair-customer=1 pair-database=2 pair-witness=2 ping=1 player=2 power-supply=1
	power-switch=1 quorum-client=1 quorum-store=2 search=1 search-server=1 shell=2 shoppers=1 snapshot=1 store=3
	store-load=2 ticket-client=1 ticket-server=1 time-sync=2 web-server=1`;

const changesOf78f5550 = `
	balancer=2 commit=4 drives-coordinator=4 elections=3 exercise-backend=1 exercise-bank=1 exercise-customer=1
	exercise-lamport-judge=1 exercise-leader-judge=1 exercise-register-probe=1 exercise-visitor=1 files-steward=3
	lin-kv=1 lin-tso=1 lww-kv=1 maelstrom-client=1 pair=4 pair-witness=3 process=1 program=1 quorum-store=3 seq-kv=1
	time-sync=3`;

/** @param lists of `service=version`; a later entry replaces an earlier one */
function toSimulator(engineVersion: number, ...lists: readonly string[]): object {
	const entries = lists.flatMap((list) => list.trim().split(/\s+/)).map((entry) => entry.split("="));
	const versions = new Map(entries.map(([service, version]) => [service, `${service} ${version}`]));
	return { engineVersion, versions: [...versions.values()].sort() };
}

export const earliestSimulators = [
	toSimulator(2, servicesOf892db54),
	toSimulator(3, servicesOf892db54, changesOf78f5550),
];
