/** The words, measures and recipe of `cart-server` and `shoppers`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, type Recipe, singleNode } from "../../shared/service/recipe.ts";

const recipe: Recipe = {
	members: [
		singleNode("shoppers", "client", "shoppers", { target: "<shop>" }),
		singleNode("shop", "shop", "cart-server", { carts: "memory" }),
	],
	main: "shop",
	links: [["shoppers", "shop"]],
	checks: [holds("no-item-lost", "carts.nothingLost")],
	isSeparate: true,
};

export const profiles = {
	"cart-server": {
		title: "Cart server",
		category: "web",
		workloadSettings: ["work"],
		keywords: ["session state", "stateless", "sticky sessions", "shopping"],
		summary: "A shop's web server that stores carts in its own memory or in the shared database.",
		measures: {},
		recipe,
		traffic: { calls: [{ service: "store", orElse: "db-server", unless: { key: "carts", choices: ["memory"] } }] },
		readsTimeOfDay: false,
		view: "carts",
	},
	shoppers: {
		title: "Shoppers",
		category: "web",
		workloadSettings: "all",
		keywords: ["client", "session state", "shopping cart"],
		summary: "Simulates many shoppers. Each one fills a cart and then checks that all items are still in it.",
		measures: {
			spans: [
				{ name: "carts.add", one: "cart addition", many: "cart additions", canFail: true, isRequest: true },
				{ name: "carts.look", one: "cart check", many: "cart checks", canFail: true, isRequest: true },
			],
			measurements: [{ name: "shoppers.paid", noun: "number of finished shoppers" }],
		},
		violations: {
			"carts.nothingLost": "a confirmed item disappeared from its cart",
		},
		recipe,
		serverSetting: { key: "target", services: ["balancer", "cart-server"] },
		traffic: { calls: [{ setting: "target" }] },
		readsTimeOfDay: false,
		view: "carts",
	},
} satisfies ServiceProfiles;
