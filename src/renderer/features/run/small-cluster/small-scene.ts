/** What the small cluster shows of a run: the states of its nodes and links, and the rings of the selection. Pure. */
import {
	describeScene,
	describeStartingScene,
	type TopologyScene,
} from "../../../../drawing/topology/topology-scene.ts";
import { findUnusedNodes } from "../../../../drawing/topology/unused-nodes.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { type RunState, shownUs } from "../state/run-state.ts";

/** The selected node, or those of the selected turning point, event or message. */
function ringedNodes(state: RunState): readonly number[] {
	const { selection, detail } = state;
	switch (selection?.kind) {
		case "node":
			return [selection.node];
		case "message":
			return [selection.flight.from, selection.flight.to];
		case "step":
			return selection.atUs === shownUs(state) ? selection.nodes : [];
		case "event": {
			if (detail === null) return [];
			const { kind, node, fields } = detail.event;
			const other = kind === "messageDelivered" ? fields.from : fields.to;
			return kind.startsWith("message") && typeof other === "number" ? [node, other] : [node];
		}
		default:
			return [];
	}
}

function selectedLinks({ selection }: RunState): readonly number[] {
	if (selection?.kind === "links") return selection.links;
	return selection?.kind === "link" ? [selection.link] : [];
}

/** Leaves out the loads, which change all the time and are too small to read. */
export function describeSmallScene(state: RunState): TopologyScene {
	const { plan, listed, nodeRoles } = state;
	const scene =
		listed === null
			? describeStartingScene(plan)
			: describeScene({ plan, view: listed.view, nodeRoles, skewsUs: [], isLoadKnown: false });
	const [nodes, links] = [new Set(ringedNodes(state)), new Set(selectedLinks(state))];
	return {
		...scene,
		nodes: scene.nodes.map((look, node) => ({ ...look, queueLength: 0, isSelected: nodes.has(node) })),
		links: scene.links.map((look, link) => ({ ...look, isSelected: links.has(link) })),
	};
}

/** Spares that are off and nodes that the lab does not use take no room, unless they have a ring. */
export function hiddenNodes(plan: Plan, { nodes }: TopologyScene): readonly number[] {
	const unused = findUnusedNodes(plan);
	return nodes.flatMap(({ state, isSelected }, node) =>
		!isSelected && (state === "off" || (unused.has(node) && state !== "down")) ? [node] : [],
	);
}
