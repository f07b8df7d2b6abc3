/** The words, measures and recipe of `store-load`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { raftCluster } from "../store/profile.ts";

export const profiles = {
	"store-load": {
		title: "Raft client",
		category: "replication",
		workloadSettings: "all",
		keywords: ["database", "load generator", "workload", "linearizability"],
		summary: "Clients that write, read and swap keys of the store, and record the answers.",
		measures: {
			spans: [
				{ name: "store-load.request", one: "store request", many: "store requests", canFail: true, isRequest: true },
			],
		},
		recipe: raftCluster,
		traffic: { calls: [{ service: "store", orElse: "db-server" }], rate: { setting: "think", default: "20ms" } },
		readsTimeOfDay: false,
		view: null,
	},
} satisfies ServiceProfiles;
