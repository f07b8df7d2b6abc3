import { expect, test } from "vitest";
import type { MessageStyle } from "../flights.ts";
import { nodeIcons } from "../node-icons.ts";
import { nodeStates } from "../node-state.ts";
import { palettes } from "../palette.ts";
import type { Surface } from "../surface.ts";
import { SvgSurface } from "../svg-surface.ts";
import { legendOf } from "./legend.ts";
import { linkIcons } from "./link-symbols.ts";
import { messagePaths, paintMessage } from "./small-symbols.ts";
import { layOutTopology } from "./topology-layout.ts";
import { paintTopology } from "./topology-painter.ts";
import { directionStates, type LinkLook, type NodeLook, type TopologyScene } from "./topology-scene.ts";

const palette = palettes.light;

/** Identifies what is painted without knowing the painters: icons by their path, lines by colour and dashes. */
function symbolsOf(paint: (surface: Surface) => void): ReadonlySet<string> {
	const symbols = new Set<string>();
	const surface: Surface = new SvgSurface("test");
	surface.path = (data) => void symbols.add(data);
	surface.lines = (_, { stroke, dash = [] }, isClosed) =>
		void symbols.add(isClosed ? "arrowhead" : `${stroke} ${dash}`);
	paint(surface);
	return symbols;
}

interface Case {
	readonly node?: Partial<NodeLook>;
	readonly link?: Partial<LinkLook>;
	readonly scene?: Partial<TopologyScene>;
	readonly message?: MessageStyle;
}

const servers = Array.from({ length: 33 }, (_, index) => ({ name: `web-${index + 1}`, role: "web", region: -1 }));
const others = ["balancer", "client", "witness"].map((role) => ({ name: role, role, region: -1 }));
const nodes = [...others, ...servers];
const plan = {
	nodes,
	switches: [{ name: "lan", region: -1 }],
	links: nodes.map((_, a) => ({ a, b: nodes.length })),
	regions: [],
};
const collapsed = layOutTopology({ plan, size: { width: 900, height: 600 } });
const expanded = layOutTopology({ plan, size: { width: 900, height: 600 }, expanded: new Set(nodes.keys()) });

/** A healthy cluster in which the first node and its link differ. */
function draw({ node, link, scene: changes, message }: Case, whole = collapsed) {
	const idle = { state: "up", loadRatio: null, queueLength: 0, suspicionCount: 0, skew: "" } as const;
	const healthy = { state: "up", forward: "up", backward: "up", text: "" } as const;
	const scene: TopologyScene = {
		nodes: nodes.map((planned, index) => ({ ...planned, ...idle, ...(index === 0 ? node : {}) })),
		links: nodes.map((_, index) => ({ ...healthy, ...(index === 0 ? link : {}) })),
		detours: [],
		partition: null,
		...changes,
	};
	const layout = whole.withPartition(scene.partition);
	const messages = message === undefined ? [] : [message];
	const { notable, ordinary } = legendOf({ layout, scene, messages });
	const entries = [...notable, ...ordinary];
	const drawn = symbolsOf((surface) => {
		paintTopology({ surface, palette, layout }, scene);
		for (const style of messages) paintMessage(surface, style, { x: 0, y: 0, sizePx: 7 }, palette);
	});
	const explained = symbolsOf((surface) => {
		for (const { paint } of entries) paint(surface, palette);
	});
	return { texts: entries.map(({ text }) => text), unexplained: [...drawn].filter((symbol) => !explained.has(symbol)) };
}

const cases: readonly Case[] = [
	...nodeStates.map((state) => ({ node: { state } })),
	...directionStates.map((state) => ({ link: { forward: state, backward: state } })),
	...directionStates.map((state) => ({ link: { forward: state } })),
	...(["message", "reply", "lost", "held"] as const).map((form) => ({ message: { form, isCopy: true } })),
	{ node: { loadRatio: 0.9, queueLength: 4 } },
	{ node: { skew: "+2 s" } },
	{ node: { state: "paused", suspicionCount: 2 } },
	{ scene: { detours: [{ link: 1, isBackward: false }] } },
	{
		scene: {
			partition: [
				[0, 4],
				[1, 5],
			],
		},
	},
];

test("the legend has every symbol that the drawing paints", () => {
	for (const shown of cases) expect(draw(shown).unexplained, JSON.stringify(shown)).toEqual([]);
	expect(draw({}, expanded).unexplained).toEqual([]);
});

test("the legend gains entries only with their symbols", () => {
	const usual = draw({}).texts;
	const added = (shown: Case): readonly string[] => draw(shown).texts.filter((text) => !usual.includes(text));
	expect(added({ link: { forward: "cut" } })).toEqual(["cut", "one direction"]);
	expect(added({ node: { state: "down", isSelected: true } })).toEqual(["down", "selected"]);
	expect(added({ node: { cone: "both" } })).toEqual(["causes", "effects"]);
});

test("a client whose requests fail is not called faulty", () => {
	const textsOf = (node: Partial<NodeLook>): readonly string[] =>
		draw({ node }).texts.filter((text) => /fail/.test(text));
	expect(textsOf({ role: "client", isFailing: true })).toEqual(["its requests fail"]);
	expect(textsOf({ role: "client", faults: ["disk full"] })).toEqual(["running, but failing or faulty"]);
	expect(textsOf({ isFailing: true })).toEqual(["running, but failing or faulty"]);
});

test("no icon has two meanings", () => {
	const icons = [nodeIcons, linkIcons, messagePaths].flatMap((table) => Object.values(table));
	expect(new Set(icons).size).toBe(icons.length);
});
