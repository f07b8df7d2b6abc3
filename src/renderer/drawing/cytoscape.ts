/** Creates Cytoscape instances that obey the window's content security policy, and that request no idle frames. */
import cytoscape, { type Core, type CytoscapeOptions } from "cytoscape";

/** The policy forbids style elements. Cytoscape does not add its own if an element with this ID exists. */
const stylesheetId = "__________cytoscape_stylesheet";

/** The part of Cytoscape's canvas renderer that its frame loop uses. The package has no types for it. */
interface CanvasRenderer {
	readonly destroyed?: boolean;
	readonly renderOptions: unknown;
	/** They compute the geometry that hit testing needs. */
	readonly beforeRenderCallbacks: readonly { fn(willDraw: boolean, nowMs: number): void }[];
	startRenderLoop(): void;
	redraw(options?: unknown): void;
	render(options: unknown): void;
}

/**
 * Replaces Cytoscape's endless frame loop, which keeps the browser's compositor busy while a run is paused, by one
 * frame for each change. Cytoscape's own animations would need the loop, but the window uses none.
 */
function renderOnDemand(prototype: CanvasRenderer): void {
	const noteRedraw = prototype.redraw;
	const awaitingFrame = new WeakSet<CanvasRenderer>();
	prototype.startRenderLoop = () => {};
	prototype.redraw = function redraw(this: CanvasRenderer, options) {
		noteRedraw.call(this, options);
		if (awaitingFrame.has(this)) return;
		awaitingFrame.add(this);
		requestAnimationFrame((nowMs) => {
			awaitingFrame.delete(this);
			if (this.destroyed === true) return;
			for (const { fn } of this.beforeRenderCallbacks) fn(true, nowMs);
			this.render(this.renderOptions);
		});
	};
}

type FindExtension = (type: string, name: string) => { readonly prototype: CanvasRenderer };

export function createCytoscape(options: CytoscapeOptions): Core {
	if (document.getElementById(stylesheetId) === null) {
		// Only at the first use, which is when the one-file page loads the package.
		renderOnDemand((cytoscape as unknown as FindExtension)("renderer", "canvas").prototype);
		const marker = document.createElement("template");
		marker.id = stylesheetId;
		document.head.append(marker);
	}
	return cytoscape(options);
}
