import { expect, test } from "vitest";
import { skewText } from "../../shared/time-text.ts";
import type { Size } from "../geometry/boxes.ts";
import { palettes } from "../palette.ts";
import { SvgSurface } from "../svg-surface.ts";
import { stateWidthEm, topologyStyles } from "./item-sizes.ts";
import { layOutTopology } from "./topology-layout.ts";
import { paintTopology } from "./topology-painter.ts";
import type { NodeLook } from "./topology-scene.ts";

interface Cluster {
	readonly serverCount: number;
	/** Of the first server. */
	readonly look: Partial<NodeLook>;
	readonly cutLinks?: readonly number[];
	readonly radiusMax?: number;
	readonly name?: string;
	/** Also reserves room for captions. */
	readonly size?: Size;
}

/** Paints a balancer with its servers. @returns the texts, as markup */
function paintedTexts({
	serverCount,
	look,
	cutLinks = [],
	radiusMax = 44,
	name = "door",
	size,
}: Cluster): readonly string[] {
	const servers = Array.from({ length: serverCount }, (_, index) => ({
		name: `web-${index + 1}`,
		role: "web",
		region: -1,
	}));
	const plan = {
		nodes: [{ name, role: "balancer", region: -1 }, ...servers],
		links: servers.map((_, index) => ({ a: 0, b: index + 1 })),
		switches: [],
		regions: [],
	};
	const idle = { state: "up", loadRatio: null, queueLength: 0, suspicionCount: 0, skew: "" } as const;
	const nodes = plan.nodes.map((node, index) => ({ ...node, ...idle, ...(index === 1 ? look : {}) }));
	const links = plan.links.map((_, link) => {
		const state = cutLinks.includes(link) ? "cut" : "up";
		return { state, forward: state, backward: state, text: "" } as const;
	});
	const surface = new SvgSurface("test");
	const room =
		size === undefined ? { size: { width: 576, height: 302 }, hasLoad: true } : { size, noteWidthEm: stateWidthEm };
	const layout = layOutTopology({ plan, radiusMax, ...room });
	paintTopology({ surface, layout, palette: palettes.light }, { nodes, links, detours: [], partition: null });
	return [...surface.take().matchAll(/<text[^>]*>(.*?)<\/text>/g)].map(([, text = ""]) => text);
}

test("the load and the queue stand beside the name", () => {
	const texts = paintedTexts({ serverCount: 2, look: { loadRatio: 0.97, queueLength: 12, state: "slow" } });
	expect(texts).toEqual(["door", "web-1", "97%", "slow", "queue 12", "web-2"]);
});

test.each(topologyStyles)(
	"a skewed clock shows its offset at radius $radius, whatever else the label has",
	({ radius }) => {
		const look = {
			skew: skewText(-1_250_000),
			state: "suspected",
			suspicionCount: 3,
			loadRatio: 0.5,
			queueLength: 4,
		} as const;
		// Twenty servers have the narrowest labels. In a ring of beads they would have none.
		for (const serverCount of [2, 20])
			expect(paintedTexts({ serverCount, look, radiusMax: radius })).toContain("−1.25 s");
	},
);

test("a skew below half a millisecond is not shown", () =>
	expect([skewText(499), skewText(2_000_000)]).toEqual(["", "+2 s"]));

test("a summary names a single failed node, and counts failures and cut links", () => {
	expect(paintedTexts({ serverCount: 50, look: {} }).slice(0, 3)).toEqual(["door", "web-*", "50 up"]);
	expect(paintedTexts({ serverCount: 50, look: { state: "down" } }).slice(0, 4)).toEqual([
		"door",
		"web-*",
		"web-1 down",
		"49 up",
	]);
	expect(paintedTexts({ serverCount: 50, look: { state: "down" }, cutLinks: [4, 5] })).toEqual(
		expect.arrayContaining(["1 down", "2 links cut"]),
	);
});

test("names are escaped, and long ones keep their end", () => {
	expect(paintedTexts({ serverCount: 1, look: {}, name: "<b>&" })[0]).toBe("&lt;b&gt;&amp;");
	expect(paintedTexts({ serverCount: 1, look: {}, name: `${"a".repeat(60)}-17` })[0]).toMatch(/^a{15}…a{5}-17$/);
});

test("a suspected node says by how many", () => {
	expect(paintedTexts({ serverCount: 2, look: { state: "suspected", suspicionCount: 3, loadRatio: 0.1 } })).toContain(
		"suspected by 3",
	);
});

test("a suspicion says who has it", () => {
	const look = { suspicionCount: 1, suspectedBy: "db-3" };
	expect(paintedTexts({ serverCount: 2, look })).toContain("suspected by db-3");
});

test("a caption replaces the word for the state, and breaks into two lines in a narrow label", () => {
	const look = { state: "down", caption: { text: "down, was the leader", tone: "bad" } } as const;
	const texts = paintedTexts({ serverCount: 2, look, size: { width: 260, height: 500 } });
	expect(texts).toEqual(["door", "web-1", "down, was", "the leader", "web-2"]);
});
