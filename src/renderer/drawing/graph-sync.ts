/** Keeps the elements of a Cytoscape graph equal to a list, and reports what the user drags. */
import type { CollectionReturnValue, Core, ElementDefinition, NodeCollection, NodeSingular } from "cytoscape";
import type { Point } from "../../drawing/geometry/points.ts";
import type { Look } from "./graph-shapes.ts";

export interface GraphElement {
	readonly data: {
		readonly id: string;
		readonly parent?: string | undefined;
		readonly source?: string;
		readonly target?: string;
	};
	/** Undefined for an edge and for a compound node. */
	readonly position?: Point;
	readonly style: Look;
}

const shownOf = (element: { scratch(namespace: string): unknown }): GraphElement | undefined =>
	element.scratch("shown") as GraphElement | undefined;

function update(element: CollectionReturnValue, wanted: GraphElement): void {
	const { position, style } = wanted;
	const shown = shownOf(element)?.style ?? {};
	// The setter would emit an event.
	element.scratch().shown = wanted;
	const dropped = Object.keys(shown).filter((property) => !(property in style));
	const changed = Object.entries(style).filter(([property, value]) => shown[property] !== value);
	if (dropped.length > 0) element.removeStyle(dropped.join(" "));
	if (changed.length > 0) element.style(Object.fromEntries(changed));
	if (position === undefined) return;
	const { x, y } = element.position();
	if (x !== position.x || y !== position.y) element.position({ x: position.x, y: position.y });
}

/** Changes only what differs, because styling is slow, and because the user may be holding a node. */
export function showElements(core: Core, elements: readonly GraphElement[]): void {
	const wanted = new Map(elements.map(({ data }) => [data.id, data]));
	const obsolete = core.filter((element) => {
		const [shown, next] = [shownOf(element)?.data, wanted.get(element.id())];
		return next === undefined || (["parent", "source", "target"] as const).some((key) => shown?.[key] !== next[key]);
	});
	core.batch(() => {
		if (obsolete.nonempty()) obsolete.remove();
		const added = elements.filter(({ data }) => !core.hasElementWithId(data.id));
		if (added.length > 0) core.add(added.map(({ data }) => ({ data: { ...data } }) as ElementDefinition));
		for (const element of elements) update(core.getElementById(element.data.id), element);
	});
}

export interface Drag {
	readonly grabbed: NodeSingular;
	/** With the other selected nodes, and the members of a compound node. */
	readonly moved: NodeCollection;
	/** The pointer's way since the grab.  */
	readonly offset: Point;
}

export interface DragListener {
	onDrag(drag: Drag): void;
	onDrop(drag: Drag): void;
}

/** The nodes stay in place until `showElements` moves them, so that nothing that belongs to them trails behind. */
export function listenToDrags(core: Core, listener: DragListener): void {
	let grab: { readonly node: NodeSingular; readonly at: Point } | undefined;
	let drag: Drag | undefined;
	core.on("grabon", ({ target, position }) => {
		grab = { node: target, at: position };
	});
	core.on("drag", ({ target, position }) => {
		// Each of the moved nodes reports the same move.
		if (grab === undefined || target !== grab.node) return;
		const held = core.nodes(":grabbed");
		const offset = { x: position.x - grab.at.x, y: position.y - grab.at.y };
		drag = { grabbed: grab.node, moved: held.union(held.descendants()), offset };
		for (const node of drag.moved) {
			const shownAt = shownOf(node)?.position;
			if (shownAt !== undefined) node.position({ x: shownAt.x, y: shownAt.y });
		}
		listener.onDrag(drag);
	});
	core.on("freeon", () => {
		if (drag !== undefined) listener.onDrop(drag);
		drag = undefined;
	});
}
