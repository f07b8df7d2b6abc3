/** The words, measures and recipes of this folder's services. Data only: the window loads it. */

import type { ServiceSpan } from "../../shared/check/service-measures.ts";
import { asMap } from "../../shared/encoding/plain-value.ts";
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, type Member, noErrors, type ReadyPart, type Recipe, singleNode } from "../../shared/service/recipe.ts";

const cdnServers: readonly Member[] = [
	// "nearest" works only in regions that are named after real places.
	{ stem: "dns", role: "names", services: [{ service: "name-service", config: { choose: "any" } }], isShared: true },
	{
		stem: "door",
		role: "door",
		isBelowPrevious: true,
		services: [
			{
				service: "balancer",
				config: { servers: "<edge>", algorithm: "consistent-hash", hashBy: "path", maxUtilisation: "off" },
			},
		],
	},
	{ stem: "edge", count: 2, role: "edge", services: [{ service: "edge" }] },
	{
		stem: "origin",
		role: "origin",
		services: [{ service: "origin", config: { filmSeconds: 300 } }],
		isShared: true,
	},
];

const cdn: ReadyPart = {
	id: "cdn",
	rank: 6,
	title: "CDN",
	summary: "Viewers watch a film from nearby edge caches, which spare the distant origin server.",
	keywords: ["content delivery network", "content distribution network", "caching", "DNS", "video streaming"],
	members: [
		{
			stem: "viewers",
			role: "client",
			services: [
				{ service: "audience", config: { viewers: 12, arrive: "2s", buffer: "3s", startAfter: "1s", patience: "5s" } },
			],
		},
		...cdnServers,
	],
	main: "edge",
	joinNote: "A lab has one CDN. Its new door and edge caches take over if the first ones fail.",
	links: [["door", "edge"]],
	checks: [
		noErrors("segments-arrive", "player.segment"),
		{ id: "film-plays", expression: "highest audience.stalledMs <= 1000" },
		{ id: "origin-spared", expression: "maxUtilisation of <origin> <= 0.2 over 2s" },
	],
};

const laptopWithCdn: Recipe = {
	members: [
		singleNode("laptop", "laptop", "player", { autoplay: "movie" }),
		...cdnServers.map((member) => ({ ...member, isShared: true })),
	],
	main: "laptop",
	links: [["door", "edge"]],
	checks: [holds("true-film", "player.trueFilm")],
};

const viewerSpans: readonly ServiceSpan[] = [
	{ name: "player.play", one: "film start", many: "film starts", canFail: true, isRequest: false },
	{ name: "player.segment", one: "segment download", many: "segment downloads", canFail: true, isRequest: false },
];

export const profiles = {
	audience: {
		title: "Viewers",
		category: "delivery",
		workloadSettings: "all",
		keywords: ["client", "CDN", "video", "streaming", "workload"],
		summary: "Simulates many viewers. Each one watches a film to its end.",
		measures: {
			spans: viewerSpans,
			measurements: [{ name: "audience.stalledMs", noun: "stall time of the worst-off viewer (ms)" }],
		},
		recipe: cdn,
		traffic: { calls: [{ service: "name-service" }, { setting: "servers", of: "name-service", default: "role:door" }] },
		readsTimeOfDay: false,
		view: "streaming",
	},
	edge: {
		title: "Edge cache",
		category: "delivery",
		workloadSettings: ["work"],
		keywords: ["CDN", "proxy", "request coalescing"],
		summary:
			"Caches what viewers request. If something is missing, it sends one request to the origin for all waiting viewers.",
		measures: {
			spans: [{ name: "edge.fetch", one: "cache fetch", many: "cache fetches", canFail: true, isRequest: false }],
		},
		recipe: cdn,
		traffic: { calls: [{ service: "origin" }] },
		view: "streaming",
	},
	"name-service": {
		title: "Name service",
		category: "delivery",
		keywords: ["DNS", "TTL", "CDN", "naming"],
		summary: "Resolves a name to the nearest available servers. Each answer says how long it is valid.",
		measures: {},
		recipe: cdn,
		timers: [{ name: "names.health", label: "health check" }],
		readsTimeOfDay: false,
		view: "streaming",
	},
	origin: {
		title: "Origin server",
		category: "delivery",
		workloadSettings: ["films", "filmSeconds", "kilobitsPerSecond", "work", "changeEvery"],
		keywords: ["CDN", "video", "streaming"],
		summary: "Stores all films on its drive and sends them segment by segment.",
		measures: {},
		recipe: cdn,
		readsTimeOfDay: (config) => asMap(config).changeEvery !== undefined,
		view: null,
	},
	player: {
		title: "Video player",
		category: "delivery",
		workloadSettings: "all",
		keywords: ["client", "CDN", "streaming", "adaptive bitrate"],
		summary: "Plays films. It finds a server by name and loads the film before it is needed.",
		measures: {
			spans: viewerSpans,
			measurements: [
				{ name: "player.stalledMs", noun: "stall time of a player (ms)" },
				{ name: "player.startMs", noun: "start time of a film (ms)" },
			],
		},
		violations: {
			"player.trueFilm": "a player showed a wrong segment of the film",
		},
		recipe: laptopWithCdn,
		traffic: { calls: [{ service: "name-service" }, { setting: "servers", of: "name-service", default: "role:door" }] },
		readsTimeOfDay: false,
		view: "streaming",
	},
} satisfies ServiceProfiles;
