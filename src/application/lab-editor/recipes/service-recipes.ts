/** The smallest working system around each service that no ready-wired part contains. Pure. */
import type { RawMap } from "../raw-data.ts";
import { cdnServers, pairChecks, pairCustomers, pairDatabase, raftServers, readyParts } from "./ready-parts.ts";
import { holds, type Member, noErrors, type Recipe, type RecipeCheck } from "./recipe.ts";

function node(stem: string, role: string, service: string, config?: RawMap): Member {
	return { stem, role, services: [{ service, ...(config && { config }) }] };
}

/** Four equal nodes that run one algorithm. */
function peers(service: string, ...checks: readonly RecipeCheck[]): Recipe {
	return { members: [{ ...node("node", "member", service), count: 4 }], main: "node", checks };
}

/** Programs send to such a store by the name of its node. */
function programStore(service: string): Recipe {
	return { members: [{ ...node(service, "store", service), isShared: true }], main: service, checks: [] };
}

const rightAnswer = holds("right-answer", "coupling.rightAnswer");
const finishes = holds("finishes", "coupling.finishes");

const otherRecipes: readonly Recipe[] = [
	peers("elections", holds("one-winner", "election.oneLeaderARound")),
	peers(
		"mutual-exclusion",
		holds("one-at-a-time", "mutex.oneAtATime"),
		holds("everyone-enters", "mutex.everyoneEnters"),
	),
	peers("commit", holds("atomic", "commit.atomic"), holds("all-decide", "commit.allDecide")),
	peers("deadlock", holds("no-deadlock-left", "deadlock.noneLeft")),
	peers(
		"broadcast",
		holds("causal-order", "broadcast.causalOrder"),
		holds("all-delivered", "broadcast.everyoneIsTold"),
	),
	peers("membership", holds("no-false-death", "membership.noFalseDeath"), holds("agreement", "membership.agreement")),
	peers("logical-clocks", holds("no-update-lost", "clock.noUpdateLost")),
	peers("snapshot", holds("right-total", "snapshot.totalConstant")),
	{
		members: [
			{ ...node("timekeeper", "server", "time-sync"), isShared: true },
			{ ...node("clock", "member", "time-sync"), count: 3, hardware: { clock: { offset: "400ms", drift: "50ppm" } } },
		],
		main: "clock",
		checks: [holds("clocks-agree", "time.skewLimited")],
	},
	{
		members: [node("monitor", "monitor", "ping", { peers: ["<host>"] }), node("host", "server", "echo")],
		main: "monitor",
		links: [["monitor", "host"]],
		checks: [noErrors("pings-answered", "ping")],
		isSeparate: true,
	},
	{
		members: [
			{ ...node("taker", "client", "ticket-client", { server: "<tickets>" }), count: 2 },
			{ ...node("tickets", "server", "ticket-server"), isShared: true },
		],
		main: "tickets",
		links: [["taker", "tickets"]],
		checks: [holds("unique-tickets", "tickets.unique")],
	},
	{
		members: [
			node("shoppers", "client", "shoppers", { target: "<shop>" }),
			node("shop", "shop", "cart-server", { carts: "memory" }),
		],
		main: "shop",
		links: [["shoppers", "shop"]],
		checks: [holds("no-item-lost", "carts.nothingLost")],
		isSeparate: true,
	},
	{
		members: [
			node("search", "front", "search", { servers: "<index>" }),
			{ ...node("index", "server", "search-server"), count: 4 },
		],
		main: "index",
		links: [["search", "index"]],
		checks: [holds("complete", "search.complete")],
		isSeparate: true,
	},
	{
		members: [
			...pairCustomers,
			{
				stem: "server",
				count: 2,
				role: "server",
				services: [{ service: "pair", config: { guard: "stonith" } }, { service: "power-supply" }],
				isShared: true,
			},
			pairDatabase,
			{ ...node("power", "power", "power-switch"), isShared: true, isBelowPrevious: true },
			{ ...node("board", "power", "bmc"), count: 2, isShared: true },
		],
		main: "server",
		checks: pairChecks,
	},
	{
		members: [
			{ ...node("coordinator", "coordinator", "drives-coordinator"), isShared: true },
			{
				...node("shelf", "storage", "drives", { coordinator: "<coordinator>" }),
				count: 4,
				hardware: { disk: { drives: 4 } },
			},
		],
		main: "shelf",
		checks: [holds("no-data-lost", "drives.noDataLost")],
	},
	{
		members: [
			node("laptop", "laptop", "player", { autoplay: "movie" }),
			...cdnServers.map((member) => ({ ...member, isShared: true })),
		],
		main: "laptop",
		links: [["door", "edge"]],
		checks: [holds("true-film", "player.trueFilm")],
	},
	{
		members: [
			node("laptop", "laptop", "shell", { lines: ["save notes.txt 1KB", "open notes.txt"] }),
			{ ...raftServers, isShared: true },
		],
		main: "laptop",
		checks: [noErrors("notes-open", "shell.open")],
	},
	{
		members: [
			node("laptop", "laptop", "shell", { lines: ["run primes 200000"] }),
			{ ...node("runner", "worker", "jobs"), count: 2 },
			{ ...raftServers, isShared: true },
		],
		main: "runner",
		checks: [holds("steps-once", "jobs.effectsOnce")],
	},
	{
		members: [{ ...node("computer", "server", "coupling-box"), hardware: { cores: 4 } }],
		main: "computer",
		checks: [rightAnswer, finishes],
	},
	{
		members: [
			{ ...node("lead", "coordinator", "coupling-lead"), isShared: true },
			{ ...node("worker", "worker", "coupling-worker", { lead: "<lead>" }), count: 4 },
		],
		main: "worker",
		checks: [rightAnswer, finishes],
	},
	...["lin-kv", "seq-kv", "lww-kv", "lin-tso"].map(programStore),
	{
		members: [
			node("workload", "client", "maelstrom-client", { workload: "lin-kv", servers: "<lin-kv>" }),
			{ ...node("lin-kv", "store", "lin-kv"), isShared: true },
		],
		main: "workload",
		links: [["workload", "lin-kv"]],
		checks: [holds("consistent", "maelstrom.consistent")],
	},
];

/** The first recipe with the service, and its member that runs it; the main member if several do. */
export function findRecipe(service: string): { readonly recipe: Recipe; readonly member: Member } | undefined {
	for (const recipe of [...readyParts, ...otherRecipes]) {
		const members = recipe.members.filter(({ services }) => services.some((entry) => entry.service === service));
		const member = members.find(({ stem }) => stem === recipe.main) ?? members[0];
		if (member !== undefined) return { recipe, member };
	}
	return undefined;
}
