/** The labels, icons and lines that the topology's painter gives to the state of a real run, on any surface. */

import type { Element } from "@xmldom/xmldom";
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { contains, inflate } from "../../../src/drawing/geometry/boxes.ts";
import { nodeIcons } from "../../../src/drawing/node-icons.ts";
import { palettes } from "../../../src/drawing/palette.ts";
import { SvgSurface } from "../../../src/drawing/svg-surface.ts";
import { stateWidthEm } from "../../../src/drawing/topology/item-sizes.ts";
import { crossIcon } from "../../../src/drawing/topology/node-symbol.ts";
import { layOutTopology } from "../../../src/drawing/topology/topology-layout.ts";
import { paintTopology } from "../../../src/drawing/topology/topology-painter.ts";
import { describeScene } from "../../../src/drawing/topology/topology-scene.ts";
import { roleResolver, serviceProfiles } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import { required } from "../../../src/shared/errors.ts";
import { LatestFacts, queryEntriesMax } from "../../../src/shared/projection/latest-facts.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { parseDurationUs } from "../../../src/shared/units.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { descendants, labelsOf, parseMarkup } from "./markup.ts";

const palette = palettes.light;
/** The canvas in a window of 1280 by 720. */
const size = { width: 800, height: 520 };

interface Run {
	readonly lab?: string;
	/** All are given at the start. */
	readonly commands?: readonly string[];
	readonly time?: string;
	/** By the name of the node. */
	readonly skewsUs?: { readonly [node: string]: number };
}

interface Drawing {
	readonly texts: readonly string[];
	/** The name of a node, and the texts that share its label. */
	labelOf(node: string): readonly string[];
	/** The number of shapes that have all these attributes. */
	count(attributes: { readonly [name: string]: string }, tag?: string): number;
}

function draw({ lab = "front-door", commands = [], time = "1ms", skewsUs = {} }: Run): Drawing {
	const plan = labPlan(lab);
	const kernel = new Kernel({ plan, seed: 42, executor: new InlineExecutor(registry) });
	const projection = new Projection(plan, serviceProfiles);
	const facts = new LatestFacts();
	kernel.log.observe(facts);
	kernel.log.observe({ onEvent: (words, start, index) => projection.apply(words, start, index) });
	for (const line of commands) kernel.command(line, 0);
	const untilUs = parseDurationUs(time);
	kernel.advance({ untilUs });
	projection.advanceTo(untilUs);
	const view = projection.snapshot();
	const roleFacts = facts.entries(new Set(roleResolver.factNameIndexes(plan)), queryEntriesMax);
	const nodeRoles = roleResolver.resolve(plan, roleFacts, view.nodes);
	kernel.close();

	const scene = describeScene({ plan, view, nodeRoles, skewsUs: plan.nodes.map(({ name }) => skewsUs[name] ?? 0) });
	const layout = layOutTopology({ plan, size, hasLoad: true, noteWidthEm: stateWidthEm, sharesLines: true });
	const surface = new SvgSurface("test");
	paintTopology({ surface, layout, palette }, scene);
	const svg = parseMarkup(`<svg xmlns="http://www.w3.org/2000/svg">${surface.take()}</svg>`, "image/svg+xml");
	const labels = labelsOf(svg);
	return {
		texts: labels.map(({ text }) => text),
		labelOf(node) {
			const item = layout.items.find(({ name }) => name === node);
			// A text can be anchored on the edge.
			const box = inflate(required(item, `the item of ${node}`).label, 1);
			return labels.filter((label) => contains(box, label)).map(({ text }) => text);
		},
		count(attributes, tag = "*") {
			const hasAll = (shape: Element): boolean =>
				Object.entries(attributes).every(([name, value]) => shape.getAttribute(name) === value);
			return descendants(svg, tag).filter(hasAll).length;
		},
	};
}

test("each node is drawn with its name, state, clock offset and state icon", () => {
	const { labelOf, count, texts } = draw({
		commands: ["crash web-1", "pause web-2", "slow web-3 4x"],
		skewsUs: { "web-4": 2_000_000 },
	});
	expect(labelOf("web-1")).toEqual(["web-1", "down"]);
	expect(labelOf("web-2")).toEqual(["web-2", "paused"]);
	expect(labelOf("web-3")).toEqual(["web-3", "slow"]);
	expect(labelOf("web-4")).toEqual(["web-4"]);
	expect(texts.join(" ")).toContain("12:00:02.0 +2 s");
	expect(labelOf("web-5")).toEqual(["web-5"]);
	const icons = [crossIcon, nodeIcons.paused, nodeIcons.slow, nodeIcons.up];
	expect(icons.map((icon) => count({ d: icon }))).toEqual([1, 1, 1, 0]);
});

test("a busy node shows its queue length, and its load bar turns red above the threshold", () => {
	expect(draw({ time: "2s" }).count({ fill: palette.bad })).toBe(0);
	const { labelOf, count } = draw({ commands: ["slow web-2 20x"], time: "2s" });
	expect(labelOf("web-2")).toEqual(expect.arrayContaining(["slow", expect.stringMatching(/^queue [1-9]/)]));
	expect(count({ fill: palette.bad }, "rect")).toBe(1);
});

test.each([
	["cut balancer web-1", palette.bad, "9 6"],
	["cut balancer -> web-3", palette.bad, "9 6"],
	["clog balancer web-2", palette.warning, "2 5"],
	["set link balancer web-4 lossRatio 10%", palette.warning, "12 4 3 4"],
])("after %s, one line has the colour and the dash pattern of that state", (command, stroke, dashes) => {
	const style = { stroke, "stroke-dasharray": dashes };
	expect(draw({}).count(style)).toBe(0);
	expect(draw({ commands: [command] }).count(style)).toBe(1);
});

test("a changed link shows its latency and loss", () => {
	const commands = ["set link balancer web-4 lossRatio 10%", "set link balancer web-5 floorUs 30ms"];
	expect(draw({ commands }).texts).toEqual(expect.arrayContaining(["1 ms · loss 10%", "30 ms"]));
});

test("the leader has a crown and a label", () => {
	expect(draw({ lab: "leader-election" }).texts).not.toContain("leader");
	const { texts, count } = draw({ lab: "leader-election", time: "1s" });
	expect(texts.filter((text) => text === "leader")).toHaveLength(1);
	expect(count({ d: nodeIcons.leader })).toBe(1);
});

test("a paused node that is considered dead has a second badge", () => {
	const { labelOf, count } = draw({ lab: "failure-detectors", commands: ["pause node-3"], time: "4s" });
	expect(labelOf("node-3")).toContain("paused");
	expect([nodeIcons.paused, nodeIcons.consideredDead].map((icon) => count({ d: icon }))).toEqual([1, 1]);
});
