/** Compares the topology with the kernel: the messages that it is given, and the lines and words of its SVG. */

import type { Element } from "@xmldom/xmldom";
import { expect } from "vitest";
import { type FlightInfo, isLost } from "../../../src/drawing/flights.ts";
import type { Point } from "../../../src/drawing/geometry/points.ts";
import { outlineLab } from "../../../src/drawing/lab-outline.ts";
import { layOutForExport } from "../../../src/drawing/topology/topology-svg.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { required } from "../../../src/shared/errors.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { wallProblems } from "../../support/drawing/topology-geometry.ts";
import type { Moment, RunTruth } from "./kernel-truth.ts";
import { messageKey } from "./kernel-truth.ts";
import { descendants, distancePx, labelsOf, type Outline, outlinesOf, textOf } from "./markup.ts";
import { describeLink, isTrueOfDirection, isTrueOfLink, nodeWord } from "./true-words.ts";

type Layout = ReturnType<typeof layOutForExport>;
type ListedFlight = FlightInfo & { readonly sequence: number; readonly copy: number };

/** The strands of a link's two directions are this near its middle. */
const strandDistancePxMax = 5;
const nodeWords = ["up", "slow", "paused", "down", "starting", "off"];

/** Each message in transit is listed once, on its link. A lost one has been lost by now, for the reason given. */
export function checkFlights(flights: readonly ListedFlight[], moment: Moment, { journeys }: RunTruth): void {
	const inTransit = new Map(flights.filter((flight) => !isLost(flight)).map((flight) => [messageKey(flight), flight]));
	expect([...inTransit.keys()].sort(), "messages in transit").toEqual(moment.inTransit);
	for (const truth of moment.onLinks) {
		const { to, link, backward, waitsFor } = required(inTransit.get(messageKey(truth)), "a listed message");
		expect({ to, link, backward, isHeld: waitsFor === "heal" }, `message ${messageKey(truth)}`).toEqual({
			to: truth.to,
			link: truth.link,
			backward: truth.direction === "backward",
			isHeld: truth.arrivesUs === Number.POSITIVE_INFINITY,
		});
	}
	for (const flight of flights.filter(isLost)) {
		const journey = journeys.find(({ key }) => key === messageKey(flight));
		expect({ atUs: flight.lostUs, outcome: flight.reason }, `loss of ${messageKey(flight)}`).toEqual(journey?.end);
	}
}

const legendEntries = (svg: Element): readonly Element[] =>
	descendants(svg, "g").filter((group) => group.parentNode === svg && !group.hasAttribute("font-family"));

/** The word that the legend gives to a line's colour and dashes. */
function legendWord(svg: Element, { colour, dash }: Outline): string {
	const entry = legendEntries(svg).find((group) => {
		const [sample] = outlinesOf(group);
		return sample?.colour === colour && sample.dash === dash && textOf(group) !== "one direction";
	});
	return entry === undefined ? "not in the legend" : textOf(entry);
}

const isOff = ({ nodes }: Moment, node: number): boolean => nodes[node]?.status === "off";

function checkLinkLines(svg: Element, drawing: Element, layout: Layout, plan: Plan, moment: Moment): void {
	const outlines = outlinesOf(drawing).filter(({ widthPx }) => widthPx < strandDistancePxMax);
	for (const [link, { name, a, b }] of plan.links.entries()) {
		const route = layout.routeOf(link);
		if (isOff(moment, a) || isOff(moment, b)) {
			expect(route, `the line of ${name}, to a spare`).toEqual([]);
			continue;
		}
		const ends = [required(route[0], `the line of ${name}`), route.at(-1) as Point] as const;
		const words = [ends, ends.toReversed()].map(([from, to]) => {
			const covering = outlines.filter(({ polylines: [points = []] }) => {
				const [start, end] = [points[0] as Point, points.at(-1) as Point];
				const offsetPx = Math.max(distancePx(start, from as Point), distancePx(end, to as Point));
				const reverseOffsetPx = Math.max(distancePx(end, from as Point), distancePx(start, to as Point));
				// A line in the middle stands for both directions, and one beside it for its own.
				return offsetPx <= strandDistancePxMax || reverseOffsetPx < 0.1;
			});
			return covering.map((outline) => legendWord(svg, outline)).join(" and ");
		});
		// A link to a switch may be left out, but only while it has no fault of its own.
		const isLeftOut = Math.max(a, b) >= plan.nodes.length && words.every((word) => word === "");
		const meaningsOf = (word: string): readonly string[] => (isLeftOut ? ["link", "blocked"] : [word]);
		expect(
			words.every((word, side) =>
				meaningsOf(word).some((meaning) => isTrueOfDirection(meaning, moment, link * 2 + side)),
			),
			`${name} is drawn as "${words.join('", and back "')}", but is ${describeLink(moment, link)}`,
		).toBe(true);
	}
}

/** Each node that is not simply up has the sign that the legend gives to its state. The state's word, where it has room, is the same. */
function checkNodeStates(svg: Element, drawing: Element, layout: Layout, moment: Moment): void {
	const nodeAt = (at: Point): number => {
		const distancesPx = moment.nodes.map((_, node) => distancePx(layout.vertices[node] as Point, at));
		return distancesPx.indexOf(Math.min(...distancesPx));
	};
	const signs = legendEntries(svg).flatMap((entry) => {
		if (!nodeWords.includes(textOf(entry))) return [];
		const icon = descendants(entry, "path").at(-1)?.getAttribute("d");
		return descendants(drawing, "path").flatMap((path) => {
			if (path.getAttribute("d") !== icon) return [];
			const [, x, y] = /translate\((\S+) (\S+)\)/.exec(path.getAttribute("transform") ?? "") ?? [];
			return `n${nodeAt({ x: Number(x), y: Number(y) })} ${textOf(entry)}`;
		});
	});
	const states = moment.nodes.map((_, node) => `n${node} ${nodeWord(moment, node)}`);
	expect(signs.sort(), "signs of the nodes").toEqual(states.filter((state) => !/ (up|off)$/.test(state)));
	const labels = labelsOf(drawing);
	const tiles = labels.filter(({ text }) => text.startsWith("Add a "));
	expect(tiles, "the tile of the spare").toHaveLength(states.filter((state) => state.endsWith(" off")).length);
	const names = labels.filter(({ text }) => /^n\d$/.test(text));
	for (const label of labels.filter(({ text }) => nodeWords.includes(text))) {
		const [nearest] = names.toSorted((a, b) => distancePx(a, label) - distancePx(b, label));
		expect(states, "words beside the nodes").toContain(`${nearest?.text} ${label.text}`);
	}
}

/** The text for screen readers. */
function checkDescription(svg: Element, plan: Plan, moment: Moment): void {
	const parts = textOf(descendants(svg, "desc")[0]).split(/[,.] /);
	for (const [node, { name }] of plan.nodes.entries()) expect(parts).toContain(`${name} ${nodeWord(moment, node)}`);
	for (const [link, { name }] of plan.links.entries()) {
		const word = parts.find((part) => part.startsWith(`${name}: `))?.slice(name.length + 2) ?? "up";
		expect(
			isTrueOfLink(word, moment, link),
			`${name} is described as "${word}", but is ${describeLink(moment, link)}`,
		).toBe(true);
	}
}

export function checkTopologySvg(svg: Element, plan: Plan, moment: Moment): void {
	const offSpares = [...moment.nodes.keys()].filter((node) => isOff(moment, node));
	const layout = layOutForExport(plan, outlineLab(plan, captionsByName), { offSpares }).withPartition(
		moment.groups.length === 0 ? null : moment.groups,
	);
	const drawing = required(
		descendants(svg, "g").find((group) => group.hasAttribute("font-family")),
		"the drawing",
	);
	checkDescription(svg, plan, moment);
	checkNodeStates(svg, drawing, layout, moment);
	checkLinkLines(svg, drawing, layout, plan, moment);
	expect(wallProblems(layout, moment.groups, plan.nodes.length), "the walls").toEqual([]);
}
