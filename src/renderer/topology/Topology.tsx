/**
 * The topology view: nodes, links and messages in flight, with context menus, lasso and keyboard navigation. The nodes panel offers
 * the same actions.
 */
import type { Core, EdgeSingular } from "cytoscape";
import { Lasso, Maximize, Network, Unplug, X, ZoomIn, ZoomOut } from "lucide-react";
import { type KeyboardEvent, type ReactElement, type MouseEvent as ReactMouseEvent, useEffect, useRef, useState } from "react";
import type { Box } from "../../shared/drawing/boxes.ts";
import type { Point } from "../../shared/drawing/message-path.ts";
import { ActionMenu, type MenuAnchor, regionTarget } from "../actions/ActionMenu.tsx";
import { partitionCommand } from "../actions/actions.ts";
import { frameScheduler } from "../drawing/page-frames.ts";
import { useApp, useRun, useRunState } from "../parts/context.ts";
import { isSameFlight, type Selection, type Target } from "../state/run-state.ts";
import { strings } from "../strings.ts";
import { arrange, createGraph, linkId, nodeId, parseElementIndex, readPositions, ViewportFitter } from "./graph.ts";
import { nearestInDirection } from "./hit-testing.ts";
import { LassoLayer } from "./Lasso.tsx";
import { Legend } from "./Legend.tsx";
import { positionRegistry } from "./position-registry.ts";
import { Scene } from "./scene.ts";
import { savedViewport, saveViewport } from "./viewport-cache.ts";

const labels = strings.topology;
/** Hit radius for messages. */
const messageHitRadiusPx = 14;
/** Menu position if its target is not visible. */
const fallbackMenuPosition: Point = { x: 80, y: 80 };

function isTarget(selection: NonNullable<Selection>): selection is Target {
	return selection.kind === "node" || selection.kind === "link" || selection.kind === "message";
}

/** An overlay's box within the stage; empty if it is hidden. */
function measureOverlay(stage: HTMLElement, { offsetLeft: left, offsetTop: top, offsetWidth, offsetHeight }: HTMLElement): readonly Box[] {
	return stage.isConnected && offsetWidth > 0 ? [{ left, top, right: left + offsetWidth, bottom: top + offsetHeight }] : [];
}

export function Topology(): ReactElement {
	const app = useApp();
	const run = useRun();
	const picked = useRunState((state) => state.picked);
	const containerRef = useRef<HTMLDivElement>(null);
	const staticCanvas = useRef<HTMLCanvasElement>(null);
	const messageCanvas = useRef<HTMLCanvasElement>(null);
	const graph = useRef<Core | null>(null);
	const scene = useRef<Scene | null>(null);
	const [menu, setMenu] = useState<MenuAnchor | null>(null);
	const [lasso, setLasso] = useState<{ readonly from: Point | null } | null>(null);

	const fitterRef = useRef<ViewportFitter | null>(null);

	useEffect(() => {
		if (containerRef.current === null || staticCanvas.current === null || messageCanvas.current === null) return;
		const core = createGraph(containerRef.current, run.plan, run.state.positions);
		const unregister = positionRegistry.register(run.id, () => readPositions(core));
		const painter = new Scene(run, core, { staticLayer: staticCanvas.current, messageLayer: messageCanvas.current });
		graph.current = core;
		scene.current = painter;
		const openMenu = (target: Target, event: MouseEvent): void => {
			void run.select(target);
			setMenu({ target, x: event.clientX, y: event.clientY });
		};
		const messageAt = (point: Point): Target | undefined => {
			const message = painter.nearestMessage(point, messageHitRadiusPx);
			return message === undefined ? undefined : { kind: "message", flight: message.flight };
		};
		core.on("tap", "node.node", ({ target }) => void run.select({ kind: "node", node: parseElementIndex(target.id()) }));
		core.on("dbltap", "node.node", ({ target }) => run.inspect({ kind: "node", node: parseElementIndex(target.id()) }));
		core.on("cxttap", "node.node", ({ target, originalEvent }) =>
			openMenu({ kind: "node", node: parseElementIndex(target.id()) }, originalEvent as MouseEvent),
		);
		// A message near the pointer takes precedence over its link.
		core.on(
			"tap",
			"edge",
			({ target, renderedPosition }) => void run.select(messageAt(renderedPosition) ?? { kind: "link", link: parseElementIndex(target.id()) }),
		);
		core.on("dbltap", "edge", ({ target, renderedPosition }) =>
			run.inspect(messageAt(renderedPosition) ?? { kind: "link", link: parseElementIndex(target.id()) }),
		);
		core.on("cxttap", "edge", ({ target, renderedPosition, originalEvent }) =>
			openMenu(messageAt(renderedPosition) ?? { kind: "link", link: parseElementIndex(target.id()) }, originalEvent as MouseEvent),
		);
		core.on("tap", ({ target, renderedPosition }) => {
			if (target === core || target.isParent?.()) void run.select(messageAt(renderedPosition) ?? null);
		});
		core.on("dbltap cxttap", ({ target, type, renderedPosition, originalEvent }) => {
			const isRegion = target !== core && target.isParent?.() === true;
			const message = target === core || isRegion ? messageAt(renderedPosition) : undefined;
			if (message === undefined) {
				const { clientX: x, clientY: y } = originalEvent as MouseEvent;
				if (isRegion && type === "cxttap") setMenu({ target: regionTarget(run, parseElementIndex(target.id())), x, y });
				return;
			}
			if (type === "cxttap") openMenu(message, originalEvent as MouseEvent);
			else run.inspect(message);
		});
		core.on("mouseover mouseout", "node.node", ({ target, type }) => {
			painter.hovered = type === "mouseover" ? parseElementIndex(target.id()) : -1;
		});
		core.on("dragfree", "node", ({ target }) => {
			if (target.isParent()) run.arrangement.setPositions(readPositions(core));
			else run.arrangement.moveNode(parseElementIndex(target.id()), { ...target.position() });
		});
		const unregisterDrawing = frameScheduler.register(painter);
		const stage = containerRef.current;
		const overlays = [...(stage.parentElement?.querySelectorAll<HTMLElement>(".floating") ?? [])];
		const fitter = new ViewportFitter(core, stage.parentElement?.querySelector<HTMLElement>(".legend") ?? null);
		fitterRef.current = fitter;
		const saved = savedViewport(run.state.run.session);
		if (saved === undefined) fitter.fit();
		else fitter.restore(saved);
		const resizeObserver = new ResizeObserver((entries) => {
			fitter.onResize();
			if (entries.some(({ target }) => target === stage)) painter.resize();
			painter.setOverlays(overlays.flatMap((overlay) => measureOverlay(stage, overlay)));
		});
		for (const observed of [stage, ...overlays]) resizeObserver.observe(observed);
		return () => {
			unregisterDrawing();
			resizeObserver.disconnect();
			saveViewport(run.state.run.session, fitter.userViewport);
			unregister();
			core.destroy();
		};
	}, [run]);

	const onKeyDown = (event: KeyboardEvent): void => {
		const directions: { readonly [key: string]: Point } = {
			ArrowLeft: { x: -1, y: 0 },
			ArrowRight: { x: 1, y: 0 },
			ArrowUp: { x: 0, y: -1 },
			ArrowDown: { x: 0, y: 1 },
		};
		const direction = directions[event.key];
		const { selection } = run.state;
		if (direction !== undefined && graph.current !== null) {
			const node = nearestInDirection(readPositions(graph.current), selection?.kind === "node" ? selection.node : undefined, direction, run.plan.nodes.length);
			if (node !== undefined) void run.select({ kind: "node", node });
		} else if (event.key === "Enter" && selection !== null) run.inspect(selection);
		else if ((event.key === "ContextMenu" || (event.key === "F10" && event.shiftKey)) && selection !== null && isTarget(selection)) {
			const box = containerRef.current?.getBoundingClientRect();
			const at = positionOf(selection);
			setMenu({ target: selection, x: (box?.x ?? 0) + at.x, y: (box?.y ?? 0) + at.y });
		} else return;
		event.preventDefault();
		event.stopPropagation();
	};

	const positionOf = (target: Target): Point => {
		if (target.kind === "message") return scene.current?.messages.find(({ flight }) => isSameFlight(flight, target.flight))?.at ?? fallbackMenuPosition;
		if (target.kind === "node") return graph.current?.getElementById(nodeId(target.node)).renderedPosition() ?? fallbackMenuPosition;
		return (graph.current?.getElementById(linkId(target.link)) as EdgeSingular | undefined)?.renderedMidpoint() ?? fallbackMenuPosition;
	};
	/** Shift+press starts a lasso. Runs in the capture phase, so the graph never sees the event. */
	const onMouseDown = (event: ReactMouseEvent): void => {
		if (!event.shiftKey || event.button !== 0) return;
		const box = event.currentTarget.getBoundingClientRect();
		setLasso({ from: { x: event.clientX - box.x, y: event.clientY - box.y } });
		event.stopPropagation();
		event.preventDefault();
	};

	const zoomBy = (factor: number): void => {
		const core = graph.current;
		core?.zoom({ level: core.zoom() * factor, renderedPosition: { x: core.width() / 2, y: core.height() / 2 } });
	};

	return (
		<section className="topology" aria-label={strings.stage.names.topology}>
			<div
				ref={containerRef}
				className="topology-graph"
				// biome-ignore lint/a11y/noNoninteractiveTabindex: the drawing supports arrow key navigation
				tabIndex={0}
				role="application"
				aria-label={labels.label}
				onKeyDown={onKeyDown}
				onMouseDownCapture={onMouseDown}
				onContextMenu={(event) => event.preventDefault()}
			/>
			<canvas ref={staticCanvas} className="topology-canvas" />
			<canvas ref={messageCanvas} className="topology-canvas" />
			{lasso !== null && <LassoLayer graph={graph} from={lasso.from} onDone={() => setLasso(null)} />}
			<div className="floating top">
				<button type="button" className="button icon" aria-label={labels.zoomIn} title={labels.zoomIn} onClick={() => zoomBy(1.25)}>
					<ZoomIn size={18} aria-hidden="true" />
				</button>
				<button type="button" className="button icon" aria-label={labels.zoomOut} title={labels.zoomOut} onClick={() => zoomBy(0.8)}>
					<ZoomOut size={18} aria-hidden="true" />
				</button>
				<button type="button" className="button icon" aria-label={labels.fit} title={labels.fit} onClick={() => fitterRef.current?.fit()}>
					<Maximize size={18} aria-hidden="true" />
				</button>
				<button
					type="button"
					className="button icon"
					aria-label={labels.layOut}
					title={labels.layOut}
					onClick={() => {
						if (graph.current === null) return;
						arrange(graph.current, run.plan, new Map());
						fitterRef.current?.fit();
						run.arrangement.setPositions(new Map());
					}}
				>
					<Network size={18} aria-hidden="true" />
				</button>
			</div>
			<div className="floating tools">
				{picked.size > 0 ? (
					<PartitionButtons picked={picked} />
				) : (
					<button
						type="button"
						className="button"
						aria-pressed={lasso !== null}
						title={labels.lassoHint}
						onClick={() => setLasso(lasso === null ? { from: null } : null)}
					>
						<Lasso size={17} aria-hidden="true" /> {labels.lasso}
					</button>
				)}
				{lasso !== null && <p className="lasso-hint">{labels.lassoHint}</p>}
			</div>
			<Legend />
			<ActionMenu app={app} run={run} menu={menu} onClose={() => setMenu(null)} />
		</section>
	);
}

function PartitionButtons({ picked }: { readonly picked: ReadonlySet<number> }): ReactElement {
	const run = useRun();
	const command = partitionCommand(run.plan, picked);
	return (
		<>
			<button
				type="button"
				className="button primary"
				disabled={command === undefined}
				onClick={() => {
					if (command !== undefined) void run.command(command);
					run.pick([]);
				}}
			>
				<Unplug size={17} aria-hidden="true" /> {labels.partitionPicked(picked.size)}
			</button>
			<button type="button" className="button" onClick={() => run.pick([])}>
				<X size={16} aria-hidden="true" /> {labels.clearPicked}
			</button>
		</>
	);
}
