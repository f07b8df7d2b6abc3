/** The recent messages that no flow of a lesson's drawing stands for: icons on the links, and crosses for losses. */
import type { ReactElement } from "react";
import type { MessageForm } from "../../../drawing/flights.ts";
import type { Box } from "../../../drawing/geometry/boxes.ts";
import type { Point } from "../../../drawing/geometry/points.ts";
import { pagePalette } from "../../../drawing/palette.ts";
import { SvgSurface } from "../../../drawing/svg-surface.ts";
import { drawnFlows } from "../../../drawing/topology/flow-painter/flow-scene.ts";
import { clearOfNumbers } from "../../../drawing/topology/message-clearance.ts";
import { isRoutineLoss, lossSpot } from "../../../drawing/topology/message-marks.ts";
import { findNumberBoxes } from "../../../drawing/topology/text-boxes.ts";
import type { TopologyLayout } from "../../../drawing/topology/topology-layout.ts";
import { paintTopology } from "../../../drawing/topology/topology-painter.ts";
import type { TopologyScene } from "../../../drawing/topology/topology-scene.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { isPlaying } from "../../features/run/state/run-state.ts";
import { useStore } from "../../state/store.ts";
import { prefersReducedMotion } from "../../state/theme.ts";
import { LinkMessages } from "./LinkMessages.tsx";
import { MessageIcon, messageForms, messageIconPx } from "./NodeIcon.tsx";
import type { LinkTraffic } from "./traffic.ts";
import { useTraffic } from "./use-traffic.ts";

/** With more links, message icons would clutter the drawing. */
const animatedLinksMax = 20;

export interface PlacedTraffic {
	readonly onLinks: readonly LinkTraffic[];
	/** Losses at a node or a partition's boundary, keyed by position. */
	readonly crosses: ReadonlyMap<string, Point>;
	/** The symbols in use, for the legend. */
	readonly forms: readonly MessageForm[];
}

/** The links that are drawn, and have no flow on them. */
function findFreeLinks(layout: TopologyLayout, scene: TopologyScene): ReadonlySet<number> {
	const drawn = layout.edges.filter((_, edge) => !layout.hiddenEdges.has(edge));
	const taken = new Set(drawnFlows(layout, scene).flatMap(({ lane }) => lane.routes.flatMap(({ links }) => links)));
	return new Set(drawn.flatMap(({ links }) => links.slice(0, 1)).filter((link) => !taken.has(link)));
}

/** The traffic that the layout has a place for. */
export function usePlacedTraffic(
	run: RunController,
	layout: TopologyLayout | null,
	scene: TopologyScene,
): PlacedTraffic {
	const traffic = useTraffic(run);
	const nodes = useStore(run.store, ({ shown }) => shown?.view.nodes);
	const onLinks: LinkTraffic[] = [];
	const crosses = new Map<string, Point>();
	if (layout === null || layout.edges.length > animatedLinksMax) return { onLinks, crosses, forms: [] };
	const freeLinks = findFreeLinks(layout, scene);
	for (const entry of traffic.filter(({ link }) => freeLinks.has(link))) {
		if (entry.loss && isRoutineLoss(layout, run.plan.names[entry.loss.name] ?? "", entry.loss.reason)) continue;
		const spot = entry.loss && lossSpot(layout, nodes ?? [], entry.loss);
		if (spot !== undefined) crosses.set(`${spot.x} ${spot.y}`, spot);
		else if (entry.loss?.reason !== "partition") onLinks.push(entry);
	}
	const forms = onLinks.map(({ kind }) => messageForms[kind]);
	return { onLinks, crosses, forms: crosses.size > 0 ? [...forms, "lost"] : forms };
}

interface ClusterTrafficProps {
	readonly run: RunController;
	readonly layout: TopologyLayout;
	readonly scene: TopologyScene;
	readonly traffic: PlacedTraffic;
}

const numbersOf = (layout: TopologyLayout, scene: TopologyScene): readonly Box[] =>
	findNumberBoxes(
		(surface) => paintTopology({ surface, palette: pagePalette, layout }, scene),
		new SvgSurface("measure"),
	);

export function ClusterTraffic({ run, layout, scene, traffic }: ClusterTrafficProps): ReactElement {
	const { onLinks, crosses, forms } = traffic;
	const isPaused = !useStore(run.store, isPlaying);
	const isAnimated = !isPaused && !prefersReducedMotion();
	const clearance = { numbers: isPaused && forms.length > 0 ? numbersOf(layout, scene) : [], sizePx: messageIconPx };
	const settle = (kind: LinkTraffic["kind"], at: Point, path: readonly Point[]): Point => {
		const icon = { at, path, style: { form: messageForms[kind], isCopy: false } };
		return clearOfNumbers([icon], layout, clearance)[0]?.at ?? at;
	};
	return (
		<>
			{[...Map.groupBy(onLinks, ({ link }) => link)].map(([link, entries]) => (
				<LinkMessages
					key={link}
					route={layout.routeOf(link)}
					traffic={entries}
					isAnimated={isAnimated}
					settle={settle}
				/>
			))}
			{[...crosses].map(([key, spot]) => {
				const { x, y } = settle("lost", spot, []);
				return (
					<g key={key} transform={`translate(${x} ${y})`}>
						<MessageIcon kind="lost" />
					</g>
				);
			})}
		</>
	);
}
