/** Three clients of the workload `lin-kv` use the service `lin-kv` as their server. */
import { registry } from "../../../../src/os/registry.ts";
import { plainDisk, tinyPlan } from "../../../support/kernel/tiny-plan.ts";
import { faultKinds, type ServiceUnderTest } from "../cluster.ts";

const clients = ["c1", "c2", "c3"];
const healUs = 1_000_000;

export const maelstromService: ServiceUnderTest = {
	name: "maelstrom",
	excludedFaults: "duplicates and lost disks (docs/reference/os/maelstrom.md)",
	cluster(seed) {
		const config = {
			workload: "lin-kv",
			servers: "store",
			rate: 200,
			startAfter: "0us",
			timeLimit: "1s",
			recovery: "300ms",
			timeout: "100ms",
		};
		const client = { services: [{ service: "maelstrom-client", config }] };
		const store = { services: ["lin-kv"], disk: { ...plainDisk, tornRatio: (seed % 3) / 2 } };
		return {
			plan: tinyPlan(
				{ nodes: { store, ...Object.fromEntries(clients.map((name) => [name, client])) }, untilUs: healUs + 800_000 },
				registry,
			),
			registry,
			nodes: ["store"],
			linkOnlyTargets: clients,
			kinds: faultKinds.filter((kind) => kind !== "wipe"),
			fromUs: 50_000,
			healUs,
		};
	},
};
