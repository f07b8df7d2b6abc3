/**
 * The lines of the small cluster. Healthy links to a frame share one line, and those inside it or to a hidden switch
 * have none. A link with a fault always gets its own. Pure.
 */

import { groupBy } from "../../../shared/group-by.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { type Box, centreOf, contains, polylineCrosses } from "../../geometry/boxes.ts";
import { curvePoints } from "../../geometry/curves.ts";
import { interpolate, offsetFromLine, type Point } from "../../geometry/points.ts";
import { directionStates, type LinkLook, type TopologyScene } from "../topology-scene.ts";
import type { SmallLayout } from "./small-layout.ts";
import type { SmallFrame, Spot } from "./small-pieces.ts";

export interface SmallLine {
	readonly links: readonly number[];
	/** For one link, from its end `a` to `b`. */
	readonly points: readonly Point[];
	readonly look: LinkLook;
}

type End = Spot | SmallFrame;

/** More healthy lines would only be a tangle. */
const plainLinesMax = 48;
/** More faulty links are drawn straight, without a search for a free way. */
const routedFaultsMax = 24;
/** How far a line bends, in the order of preference. */
const bowsPx = [0, 30, -30, 60, -60];
const segmentCount = 24;
const stubRatio = { x: -1.2, y: 1.1 };

function route(from: End, to: End, obstacles: readonly Box[]): readonly Point[] {
	const [start, end] = [centreOf(from.box), centreOf(to.box)];
	const others = obstacles.filter((box) => box !== from.box && box !== to.box);
	const curves = bowsPx.slice(0, others.length === 0 ? 1 : undefined).map((bowPx) => {
		const control = offsetFromLine(start, end, interpolate(start, end, 0.5), bowPx);
		const points = curvePoints([start, control, end], segmentCount);
		const first = points.findLastIndex((point) => contains(from.box, point));
		const last = points.findIndex((point) => contains(to.box, point));
		return first < last ? points.slice(first, last + 1) : points;
	});
	return curves.find((points) => !others.some((box) => polylineCrosses(points, box))) ?? curves[0] ?? [];
}

const standsOut = ({ state, isSelected }: LinkLook): boolean =>
	isSelected === true || (state !== "up" && state !== "blocked");

/** @returns a function that gives the lines for a scene, the faulty ones last */
export function prepareLines(
	plan: Plan,
	{ spots, frames }: SmallLayout,
): (scene: TopologyScene) => readonly SmallLine[] {
	const spotOf = new Map(spots.map((spot) => [spot.vertex, spot]));
	const frameOf = new Map(frames.flatMap((frame) => frame.nodes.map((node) => [node, frame] as const)));
	const loose = spots.filter(({ vertex }) => !frameOf.has(vertex));
	const obstacles = [...loose, ...frames].map(({ box }) => box);
	/** A region's switch is on its frame, or else on its only node. */
	const endOf = (vertex: number): End | undefined => {
		const region = plan.switches[vertex - plan.nodes.length]?.region;
		if (spotOf.has(vertex) || region === undefined || region < 0) return spotOf.get(vertex);
		const [only, other] = loose.filter((spot) => plan.nodes[spot.vertex]?.region === region);
		return frames.find(({ group }) => group.region === region) ?? (other === undefined ? only : undefined);
	};
	const outerEndOf = (vertex: number): End | undefined => frameOf.get(vertex) ?? endOf(vertex);
	const ends: readonly End[] = [...loose, ...frames];
	const between = plan.links.flatMap(({ a, b }, link) => {
		const [from, to] = [outerEndOf(a), outerEndOf(b)];
		return from === undefined || to === undefined || from === to ? [] : [{ link, from, to }];
	});
	const bundles = groupBy(between, ({ from, to }) => [ends.indexOf(from), ends.indexOf(to)].sort().join());
	const plain = (bundles.length > plainLinesMax ? [] : bundles).map((bundle) => ({
		links: bundle.map(({ link }) => link),
		points: route(bundle[0].from, bundle[0].to, obstacles),
	}));
	const pathOf = ({ a, b }: Plan["links"][number], avoided: readonly Box[]): readonly Point[] => {
		const [from, to] = [endOf(a), endOf(b)];
		const isInner = Math.max(a, b) >= plan.nodes.length && outerEndOf(a) === outerEndOf(b);
		if (from !== undefined && to !== undefined && !isInner) return route(from, to, avoided);
		// A stub at the end that is drawn.
		const own = spotOf.get(a) ?? spotOf.get(b) ?? from ?? to;
		if (own === undefined) return [];
		const reach = "radius" in own ? own.radius : 0;
		const at = "radius" in own ? own : { x: own.box.left + 8, y: own.box.bottom - 8 };
		const stub = [at, { x: at.x + stubRatio.x * (reach || 8), y: at.y + stubRatio.y * (reach || 8) }];
		return own === from ? stub : stub.toReversed();
	};
	return (scene) => {
		const shared = plain.flatMap(({ links, points }) => {
			const looks = links.flatMap((link) => scene.links[link] ?? []).filter((look) => !standsOut(look));
			// A solid line says that some message can cross.
			const [look] = looks.toSorted((a, b) => directionStates.indexOf(a.forward) - directionStates.indexOf(b.forward));
			return look === undefined ? [] : [{ links, points, look }];
		});
		const notable = plan.links.flatMap((planned, link) => {
			const look = scene.links[link];
			return look !== undefined && standsOut(look) ? [{ planned, link, look }] : [];
		});
		const avoided = notable.length > routedFaultsMax ? [] : spots.map(({ box }) => box);
		const own = notable.map(({ planned, link, look }) => ({ links: [link], points: pathOf(planned, avoided), look }));
		return [...shared, ...own.filter(({ points }) => points.length > 0)];
	};
}
