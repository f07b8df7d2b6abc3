/** Paints the cluster and its messages on two stacked canvases over the graph. Driven by the shared frame loop. */
import type { Drawing } from "../../../drawing/frame-scheduler.ts";
import type { RunController } from "../state/run-controller.ts";
import { isPlaying } from "../state/run-state.ts";
import { ChangeDetector } from "./change-detector.ts";
import { ClusterLayer } from "./cluster-layer.ts";
import type { TopologyGraph } from "./graph.ts";
import { MessageLayer } from "./message-layer.ts";

export interface SceneCanvases {
	readonly staticLayer: HTMLCanvasElement;
	readonly messageLayer: HTMLCanvasElement;
}

export class Scene implements Drawing {
	readonly messages: MessageLayer;
	readonly #cluster: ClusterLayer;
	readonly #run: RunController;
	readonly #canvas: HTMLCanvasElement;
	readonly #snapshot = new ChangeDetector();
	/** Cached, because reading an element's size forces a layout. */
	#size = { width: 0, height: 0 };

	constructor(run: RunController, graph: TopologyGraph, { staticLayer, messageLayer }: SceneCanvases) {
		this.#run = run;
		this.#canvas = staticLayer;
		this.#cluster = new ClusterLayer(run, graph, staticLayer);
		this.messages = new MessageLayer(run, graph, messageLayer);
	}

	/** Call before the graph's `resize`, which causes the repaint. */
	resize(): void {
		this.#size = { width: this.#canvas.clientWidth, height: this.#canvas.clientHeight };
	}

	update(nowMs: number): boolean {
		const { state } = this.#run;
		this.messages.paintIfChanged(nowMs, this.#size);
		return this.#snapshot.hasChanged(state.shown) && isPlaying(state);
	}

	repaintUrgency(): "now" | "soon" | false {
		return this.#cluster.repaintUrgency();
	}

	paint(): void {
		this.#cluster.paint(this.#size);
	}
}
