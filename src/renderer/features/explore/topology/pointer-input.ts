/** Turns Cytoscape's pointer events into selections, menus and expanded groups. */
import type { EventObject } from "cytoscape";
import { strings } from "../../../strings.ts";
import { type MenuAnchor, regionTarget } from "../actions/ActionMenu.tsx";
import type { RunController } from "../state/run-controller.ts";
import { isPlaying, type Target } from "../state/run-state.ts";
import type { TopologyGraph } from "./graph.ts";
import { type Hit, hitTest } from "./hit-testing.ts";
import type { Scene } from "./scene.ts";

/** How far from a link's line a click still hits it. */
const linkHitPx = 14;

export interface PointerOptions {
	readonly run: RunController;
	readonly graph: TopologyGraph;
	readonly scene: Scene;
	openMenu(menu: MenuAnchor): void;
	/** @param first the group's first node */
	toggleGroup(first: number): void;
}

export function listenToPointer({ run, graph, scene, openMenu, toggleGroup }: PointerOptions): void {
	const { core } = graph;
	const hitOf = ({ position, renderedPosition }: EventObject): Hit | Target | undefined => {
		const hit = hitTest(graph.layout, position, linkHitPx / core.zoom());
		// Moving messages would take the clicks that are meant for a busy link.
		const message =
			hit?.kind === "node" || (hit?.kind === "link" && isPlaying(run.state))
				? undefined
				: scene.messages.messageAt(renderedPosition);
		return message === undefined ? hit : { kind: "message", flight: message.flight };
	};
	core.on("tap", (event) => {
		const hit = hitOf(event);
		if (hit === undefined || hit.kind === "region") void run.selection.select(null);
		else if (hit.kind === "group") toggleGroup(hit.first);
		else if (hit.kind === "node" && run.state.picked.size > 0) run.selection.togglePicked(hit.node);
		else run.selection.inspect(hit);
	});
	core.on("cxttap", (event) => {
		const hit = hitOf(event);
		const { clientX: x, clientY: y } = event.originalEvent as MouseEvent;
		const region =
			hit?.kind === "region" ? hit.region : hit?.kind === "group" ? (run.plan.nodes[hit.first]?.region ?? -1) : -1;
		if (region >= 0) openMenu({ target: regionTarget(run, region), x, y });
		if (hit === undefined || hit.kind === "region" || hit.kind === "group") return;
		void run.selection.select(hit);
		openMenu({ target: hit, x, y });
	});
	/** A tile has no room for its name. */
	const titleOf = (node: number): string => {
		const look = scene.lookOf(node);
		if (look === undefined || graph.layout.vertices[node]?.item.kind !== "summary") return "";
		const load = look.loadRatio === null ? "" : `${Math.round(look.loadRatio * 100)}%`;
		return strings.topology.tileTitle(look.name, strings.nodeStates[look.state], load);
	};
	core.on("mousemove", (event) => {
		const hit = hitOf(event);
		const container = core.container();
		container?.classList.toggle("is-over-target", hit !== undefined && hit.kind !== "region");
		container?.setAttribute("title", hit?.kind === "node" ? titleOf(hit.node) : "");
	});
}
