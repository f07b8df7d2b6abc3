/** Application services: shopping carts, film streaming and a parallel sum. */
import { faultKinds, type ServiceUnderTest } from "../cluster.ts";
import { fromLab, nodesWithRole } from "./from-lab.ts";

export const cartsService: ServiceUnderTest = {
	name: "carts",
	excludedFaults:
		"wiped disks on more than one of three databases; carts stored in a web server's memory have no guarantees (docs/reference/os/carts.md)",
	runsMax: 1,
	cluster(seed) {
		const { plan, registry } = fromLab({
			lab: "shopping-cart",
			parameters: { shoppers: "6", tabs: String(1 + (seed % 2)) },
			untilUs: 14_000_000,
		});
		const nodes = [...nodesWithRole(plan, "web"), ...nodesWithRole(plan, "database")];
		return {
			plan,
			registry,
			nodes,
			kinds: faultKinds,
			wipesMax: 1,
			fromUs: 500_000,
			healUs: 10_000_000,
			faultDurationUsMax: 2_000_000,
		};
	},
};

export const couplingService: ServiceUnderTest = {
	name: "coupling",
	excludedFaults: "a crash of the lead node, which is not replicated (docs/reference/os/coupling.md)",
	cluster() {
		const { plan, registry } = fromLab({
			lab: "one-box-or-many",
			parameters: { partWork: "50ms", increments: "100" },
			untilUs: 8_000_000,
		});
		const nodes = [...nodesWithRole(plan, "worker"), "box"];
		return {
			plan,
			registry,
			nodes,
			linkOnlyTargets: ["lead"],
			kinds: faultKinds,
			wipesMax: 4,
			fromUs: 20_000,
			healUs: 1_500_000,
		};
	},
};

/** Longest allowed stall while one region is healthy. */
const stallUsMax = 1_000_000;

/** A film must play to its end. If only one region has faults, the other must take over without a long stall. */
export const filmsService: ServiceUnderTest = {
	name: "films",
	excludedFaults:
		"a crash of the player; stall-free playback is guaranteed only while one region and the origin are healthy (docs/reference/os/edge.md)",
	cluster(seed) {
		const region = [null, "chicago", "ohio"][seed % 3] ?? null;
		const parameters = {
			filmSeconds: "20",
			viewers: "2",
			renditions: String(1 + (seed % 4)),
			cache: seed % 2 === 0 ? "lfu" : "lru",
		};
		const story = [{ atUs: 1_000_000, line: 'ask laptop "play movie"' }];
		const { plan, registry } = fromLab({ lab: "movie-night", parameters, story, untilUs: 50_000_000 });
		const servers = plan.nodes.filter(({ role }) => role !== "laptop" && role !== "client").map(({ name }) => name);
		return {
			plan,
			registry,
			nodes: region === null ? servers : servers.filter((name) => name.includes(region)),
			linkOnlyTargets: region === null ? ["chicago", "ohio", "texas"] : [region],
			kinds: region === null ? faultKinds : faultKinds.filter((kind) => kind !== "partition" && kind !== "isolate"),
			fromUs: 8_000_000,
			healUs: 16_000_000,
			faultDurationUsMax: 3_000_000,
			checkEndState({ inspect }) {
				const { phase, positionUs, stalledUs } = inspect("laptop", "player");
				return [
					...(phase === "finished" ? [] : [`playback did not finish: ${phase} at ${positionUs} us`]),
					...(region === null || (stalledUs as number) <= stallUsMax
						? []
						: [`playback stalled although one region was healthy: for ${stalledUs} us`]),
				];
			},
		};
	},
};
