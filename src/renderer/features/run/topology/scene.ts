/** Paints the cluster and its messages: on the graph, and on two canvases over it. Driven by the shared frame loop. */

import type { MessageStyle } from "../../../../drawing/flights.ts";
import { centreOf, contains } from "../../../../drawing/geometry/boxes.ts";
import type { Point } from "../../../../drawing/geometry/points.ts";
import { timerEntry } from "../../../../drawing/topology/flow-painter/flow-key.ts";
import { describeWork } from "../../../../drawing/topology/flow-painter/flow-scene.ts";
import { drawnTokens } from "../../../../drawing/topology/flow-painter/shelf-scene.ts";
import { legendOf, type TopologyLegend } from "../../../../drawing/topology/legend.ts";
import { rackTasks } from "../../../../drawing/topology/racks/rack-tokens.ts";
import { offSparesIn } from "../../../../drawing/topology/spare-tiles.ts";
import type { NodeLook } from "../../../../drawing/topology/topology-scene.ts";
import { findUnusedNodes } from "../../../../drawing/topology/unused-nodes.ts";
import type { SelectedToken } from "../../../../shared/view/shelves.ts";
import { ChangeDetector } from "../../../drawing/change-detector.ts";
import type { Drawing } from "../../../drawing/frame-scheduler.ts";
import type { NextTimer } from "../state/feeds/timer-feed.ts";
import type { RunController } from "../state/run-controller.ts";
import { isPlaying } from "../state/run-state.ts";
import { hasTimerRing } from "./annotation-painter.ts";
import { ClusterLayer } from "./cluster-layer.ts";
import type { TopologyGraph } from "./graph.ts";
import { MessageLayer } from "./message-layer.ts";
import { messageStyleKey } from "./message-painter.ts";
import { timerName } from "./timer-tag.ts";

/** What the page shows over the canvases. */
export interface Overlay {
	readonly legend: TopologyLegend;
	/** The spot on the boundary of a partition, in the stage's pixels; null without one. */
	readonly healAt: Point | null;
	/** Whether there are groups of nodes, and whether any is expanded. */
	readonly groups: "none" | "collapsed" | "expanded";
	readonly hasHiddenNodes: boolean;
	readonly showsWiring: boolean;
	readonly showsRacks: boolean;
	readonly isOversized: boolean;
	/** The flows, gauges and shelves as text. Empty during play, when nobody could follow it. */
	readonly work: readonly string[];
}

export interface SceneOptions {
	readonly staticLayer: HTMLCanvasElement;
	readonly messageLayer: HTMLCanvasElement;
	onOverlayChanged(overlay: Overlay): void;
}

export class Scene implements Drawing {
	readonly messages: MessageLayer;
	readonly #cluster: ClusterLayer;
	readonly #run: RunController;
	readonly #graph: TopologyGraph;
	readonly #options: SceneOptions;
	/** Kept during play, so that the legend does not flicker. */
	readonly #messageStyles = new Map<string, MessageStyle>();
	readonly #drawnMessages = new ChangeDetector();
	readonly #overlayInputs = new ChangeDetector();
	readonly #timerInputs = new ChangeDetector();
	#overlayKey = "";
	readonly #snapshot = new ChangeDetector();
	/** Cached, because reading an element's size forces a layout. */
	#size = { width: 0, height: 0 };

	constructor(run: RunController, graph: TopologyGraph, options: SceneOptions) {
		this.#run = run;
		this.#graph = graph;
		this.#options = options;
		this.#cluster = new ClusterLayer(run, graph, options.staticLayer);
		this.messages = new MessageLayer(run, graph, options.messageLayer);
	}

	setTimers(timers: readonly NextTimer[]): void {
		this.#cluster.timers = timers;
		this.#showTimers();
		this.#publishOverlay();
	}

	/** The flow view has no timers in folded groups, or around racks. */
	#showTimers(): void {
		const { timers } = this.#cluster;
		const { kind, vertices } = this.#graph.layout;
		if (!this.#timerInputs.hasChanged(timers, vertices)) return;
		const hasRoom = (node: number): boolean => kind === "flows" && vertices[node]?.item.kind === "node";
		this.messages.timers = timers.filter(({ node }) => kind === "wiring" || hasRoom(node));
	}

	/** As last painted. */
	lookOf(node: number): NodeLook | undefined {
		return this.#cluster.scene?.nodes[node];
	}

	/** As last painted. A story hides the shelves. @param point in the layout's coordinates */
	tokenAt(point: Point): SelectedToken | undefined {
		const { scene } = this.#cluster;
		if (scene === null || this.#run.story.store.get().open !== null) return undefined;
		const { layout } = this.#graph;
		return [...drawnTokens(layout, scene), ...rackTasks(layout, scene)].find(({ box }) => contains(box, point));
	}

	/** Call before the graph's `resize`, which causes the repaint. */
	resize(): void {
		const { clientWidth, clientHeight } = this.#options.staticLayer;
		this.#size = { width: clientWidth, height: clientHeight };
	}

	update(nowMs: number): boolean {
		const { state } = this.#run;
		const shown = this.#run.story.store.get().open?.snapshot ?? state.shown;
		if (shown !== null) this.#graph.showSpares(offSparesIn(shown.view));
		this.#graph.showPartition(shown?.view.partition ?? null);
		this.#paintMessages(nowMs);
		return this.#snapshot.hasChanged(state.shown) && isPlaying(state);
	}

	isAnimating(): boolean {
		return this.messages.isMoving;
	}

	repaintUrgency(): "now" | "soon" | false {
		return this.#cluster.repaintUrgency();
	}

	paint(nowMs: number): void {
		this.#cluster.paint(this.#size);
		if (this.#cluster.scene !== null) this.#graph.notePainted(this.#cluster.scene);
		this.messages.scene = this.#cluster.scene;
		this.messages.flowLabels = this.#cluster.labelBoxes;
		this.messages.numberBoxes = this.#cluster.numberBoxes;
		this.#showTimers();
		// Their paths follow the links that were just painted.
		this.#paintMessages(nowMs);
		this.#publishOverlay();
	}

	#paintMessages(nowMs: number): void {
		this.messages.paintIfChanged(nowMs, this.#size);
		if (this.#drawnMessages.hasChanged(this.messages.drawn, isPlaying(this.#run.state))) this.#noteMessageStyles();
	}

	#noteMessageStyles(): void {
		if (!isPlaying(this.#run.state)) this.#messageStyles.clear();
		for (const { style } of this.messages.drawn) this.#messageStyles.set(messageStyleKey(style), style);
		this.#publishOverlay();
	}

	#publishOverlay(): void {
		const { scene } = this.#cluster;
		const { layout, version } = this.#graph;
		const { state } = this.#run;
		const isTelling = this.#run.story.store.get().open !== null;
		const inputs = [scene, version, [...this.#messageStyles.keys()].join(), this.messages.timers, isPlaying(state)];
		if (scene === null || !this.#overlayInputs.hasChanged(...inputs)) return;
		const isConeNarrowed = state.causality?.rings.isNarrowed ?? false;
		const hasKind = (kind: string): boolean => layout.items.some((item) => item.kind === kind);
		const legend = legendOf({ layout, scene, messages: [...this.#messageStyles.values()], isConeNarrowed });
		const rings = this.messages.timers.filter(({ node }) => hasTimerRing(layout, node));
		const timerNames = [...new Set(rings.map((timer) => timerName(timer, state)))].sort();
		const timers = timerNames.length > 0 ? [timerEntry(timerNames)] : [];
		const isExpanded = hasKind("grid") || layout.frames.some(({ group }) => group.isFolded);
		const overlay: Overlay = {
			legend: { ...legend, key: isTelling ? [] : [...legend.key, ...timers] },
			showsWiring: layout.kind === "wiring",
			showsRacks: layout.kind === "racks",
			isOversized: this.#graph.isOversized,
			work: isPlaying(state) ? [] : describeWork(layout, scene),
			healAt: layout.boundary === undefined ? null : this.#graph.toStage(centreOf(layout.boundary.label)),
			groups: isExpanded ? "expanded" : hasKind("summary") || hasKind("folded") ? "collapsed" : "none",
			hasHiddenNodes: [...findUnusedNodes(this.#run.plan)].some((node) => layout.vertices[node] === undefined),
		};
		const key = JSON.stringify(overlay);
		if (key !== this.#overlayKey) this.#options.onOverlayChanged(overlay);
		this.#overlayKey = key;
	}
}
