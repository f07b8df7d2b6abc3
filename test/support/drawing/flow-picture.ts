/** Lays out and paints the flow view of a run as the window does, without a browser. */

import { type Box, boxAround, type Size } from "../../../src/drawing/geometry/boxes.ts";
import type { Point } from "../../../src/drawing/geometry/points.ts";
import { outlineLab } from "../../../src/drawing/lab-outline.ts";
import { palettes } from "../../../src/drawing/palette.ts";
import type { PathPlacement, ShapeStyle, TextStyle } from "../../../src/drawing/surface.ts";
import { SvgSurface } from "../../../src/drawing/svg-surface.ts";
import { estimateWidth } from "../../../src/drawing/text/fonts.ts";
import { type ClusterLayoutRequest, layOutCluster } from "../../../src/drawing/topology/cluster-layout.ts";
import { nodeOutlines } from "../../../src/drawing/topology/node-symbol.ts";
import { paintBoundaryLabel } from "../../../src/drawing/topology/partition/partition-painter.ts";
import type { TopologyLayout } from "../../../src/drawing/topology/topology-layout.ts";
import { paintTopology } from "../../../src/drawing/topology/topology-painter.ts";
import type { TopologyScene } from "../../../src/drawing/topology/topology-scene.ts";
import { findUnusedNodes } from "../../../src/drawing/topology/unused-nodes.ts";
import { type ClusterSnapshot, snapshotsAt } from "../../../src/main/export/cluster-snapshots.ts";
import type { ExportSource } from "../../../src/main/export/source.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { ToldRun } from "../runs/told-run.ts";

/** The drawing's room beside the tools and above the key. A browser test compares them with the window's. */
export const flowCanvases = {
	"1280x720": { width: 926, height: 487 },
	"1024x768": { width: 728, height: 544 },
} as const;

/** The same beside the terminal of the one computer. */
export const rackCanvases = {
	"1280x720": { width: 729, height: 487 },
	"1024x768": { width: 571, height: 544 },
} as const;

export function layOutRun(plan: Plan, size: Size, options: Partial<ClusterLayoutRequest> = {}): TopologyLayout {
	return layOutCluster({
		showsWiring: false,
		plan,
		size,
		outline: outlineLab(plan, captionsByName),
		hidden: findUnusedNodes(plan),
		...options,
	});
}

export const snapshotSeed = 42;

/** @param commands as in a scenario: `3s crash web-1` */
export function snapshotsOf(
	plan: Plan,
	commands: readonly string[],
	timesUs: readonly number[],
): readonly ClusterSnapshot[] {
	const seed = snapshotSeed;
	return snapshotsOfRun(new ToldRun(plan, { seed, commands, untilUs: Math.max(...timesUs) + 1 }), timesUs);
}

export function snapshotsOfRun(
	{ plan, events, seed, commands }: ToldRun,
	timesUs: readonly number[],
): readonly ClusterSnapshot[] {
	const source = { plan, header: { seed, detail: "full" }, events: () => events, commands: () => commands };
	const reading = snapshotsAt(source as unknown as ExportSource, { timesUs });
	let step = reading.next();
	while (step.done !== true) step = reading.next();
	return step.value;
}

export interface PaintedText {
	readonly text: string;
	readonly sizePx: number;
	readonly box: Box;
}

class RecordingSurface extends SvgSurface {
	readonly texts: PaintedText[] = [];

	/** The centres of the nodes' symbols. */
	readonly symbols = new Set<string>();
	readonly circles: (Point & ShapeStyle)[] = [];

	override path(data: string, placement: PathPlacement, style: ShapeStyle): void {
		if (data !== nodeOutlines.octagon && Object.values(nodeOutlines).includes(data))
			this.symbols.add(`${placement.x} ${placement.y}`);
		super.path(data, placement, style);
	}

	override circle(x: number, y: number, radiusPx: number, style: ShapeStyle): void {
		this.circles.push({ x, y, ...style });
		super.circle(x, y, radiusPx, style);
	}

	override text(text: string, style: TextStyle): void {
		const { x, y, sizePx, anchor = "start" } = style;
		const width = estimateWidth(text, sizePx);
		const centre = { x: x + { start: width / 2, middle: 0, end: -width / 2 }[anchor], y: y - sizePx * 0.35 };
		this.texts.push({ text, sizePx, box: boxAround(centre, { width, height: sizePx }) });
		super.text(text, style);
	}
}

export function paintScene(whole: TopologyLayout, scene: TopologyScene) {
	const layout = whole.withPartition(scene.partition);
	const surface = new RecordingSurface("picture");
	const painter = { surface, palette: palettes.light, layout };
	paintTopology(painter, scene);
	paintBoundaryLabel(painter);
	const { texts, symbols, circles } = surface;
	return { layout, texts, symbols, circles, markup: surface.take() };
}
