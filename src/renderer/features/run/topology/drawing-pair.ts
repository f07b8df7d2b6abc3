/**
 * Joins the two drawings of a comparison. They are laid out together, and share their zoom, expanded groups and moved
 * nodes, which are matched by name. No rendering.
 */

import type { Size } from "../../../../drawing/geometry/boxes.ts";
import type { Point } from "../../../../drawing/geometry/points.ts";
import { outlineLab } from "../../../../drawing/lab-outline.ts";
import { startsWithWiring } from "../../../../drawing/topology/cluster-layout.ts";
import { counterpartOf, findDifferingFolds, layOutCompared } from "../../../../drawing/topology/compared-layouts.ts";
import type { TopologyLayout } from "../../../../drawing/topology/topology-layout.ts";
import { captionsByName } from "../../../../os/profiles.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../../shared/plan/plan-index.ts";
import { sparesOf } from "../../../../shared/plan/spares.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import type { MenuAnchor } from "../actions/perform-action.ts";
import { type DrawnTarget, isSelectable } from "../state/commands/tool.ts";
import type { RunComparison } from "../state/comparison/run-comparison.ts";
import { mapPair, type Pair } from "../state/comparison/run-differences.ts";
import { type LayoutView, layOutView } from "./graph.ts";
import type { Overlay } from "./scene.ts";
import type { TopologyView } from "./topology-view.ts";
import { fittedViewport, type SavedView, savedView } from "./view-cache.ts";

export type Side = 0 | 1;

interface DrawingPairState {
	/** The left drawing, on which the View menu acts; null while another view is shown. */
	readonly leading: { readonly view: TopologyView; readonly overlay: Overlay } | null;
	readonly hasLegend: boolean;
}

const otherSide = (side: Side): Side => (side === 0 ? 1 : 0);
const pairs = new WeakMap<RunComparison, DrawingPair>();

export function drawingPairOf(comparison: RunComparison): DrawingPair {
	const pair = pairs.get(comparison) ?? new DrawingPair(comparison);
	pairs.set(comparison, pair);
	return pair;
}

export class DrawingPair {
	readonly store = new Store<DrawingPairState>({ leading: null, hasLegend: false });
	readonly sharesCommands: boolean;
	readonly #plans: Pair<Plan>;
	readonly #mounted = new Map<Side, TopologyView>();
	#view: Omit<SavedView, "expanded">;
	readonly #expanded: [ReadonlySet<number>, ReadonlySet<number>];
	readonly #positions: [ReadonlyMap<number, Point>, ReadonlyMap<number, Point>];
	#lastLayouts: { readonly key: string; readonly layouts: Pair<TopologyLayout> } | null = null;
	/** By side: the spares of both runs that were off when it was laid out. */
	readonly #laidOutSpares: [string, string] = ["", ""];
	#isMirroring = false;

	constructor({ runs, current, whatIf }: RunComparison) {
		const plans = mapPair(runs, ({ plan }) => plan);
		this.#plans = plans;
		this.sharesCommands = whatIf !== null;
		const { expanded, showsWiring } = savedView(current.state.run.session);
		const isAboutWiring = plans.some((plan) => startsWithWiring(plan, outlineLab(plan, captionsByName)));
		this.#view = { viewport: fittedViewport, showsWiring: showsWiring ?? isAboutWiring };
		const differing = mapPair(plans, (plan, side) =>
			findDifferingFolds(plan, outlineLab(plan, captionsByName), plans[otherSide(side)]),
		);
		const left = new Set([
			...expanded,
			...differing[0],
			...differing[1].flatMap((node) => this.#across(1, node) ?? []),
		]);
		this.#expanded = [left, new Set(differing[1])];
		this.#expanded[1] = this.#expandedLike(0);
		this.#positions = [current.state.positions, this.#positionsLike(0, current.state.positions)];
	}

	/** How a side's drawing begins. */
	startOf(side: Side): { readonly view: SavedView; readonly positions: ReadonlyMap<number, Point> } {
		return { view: { ...this.#view, expanded: this.#expanded[side] }, positions: this.#positions[side] };
	}

	/** @returns a function to call when the drawing goes */
	mount(side: Side, view: TopologyView): () => void {
		this.#mounted.set(side, view);
		return () => this.#mounted.delete(side);
	}

	layOut(side: Side, { expanded, showsWiring, offSpares }: LayoutView, size: Size): TopologyLayout {
		if (expanded !== this.#expanded[side]) {
			this.#expanded[side] = expanded;
			this.#expanded[otherSide(side)] = this.#expandedLike(side);
		}
		const spares = mapPair(this.#plans, (plan, own) =>
			own === side ? offSpares : (this.#mounted.get(own)?.graph.offSpares ?? sparesOf(plan)),
		);
		this.#laidOutSpares[side] = JSON.stringify(spares);
		const key = JSON.stringify([size, showsWiring, spares, this.#expanded.map((nodes) => [...nodes])]);
		if (this.#lastLayouts?.key !== key) {
			const sides = mapPair(this.#plans, (plan, own) =>
				layOutView(plan, { expanded: this.#expanded[own], showsWiring, offSpares: spares[own] }),
			);
			this.#lastLayouts = { key, layouts: layOutCompared(sides, size) };
		}
		return this.#lastLayouts.layouts[side];
	}

	/** Call when a side's drawing has changed, so that the other follows. */
	mirror(side: Side): void {
		const graph = this.#mounted.get(side)?.graph;
		if (graph === undefined || this.#isMirroring) return;
		const other = otherSide(side);
		const { viewport, showsWiring } = graph.view;
		this.#view = { viewport, showsWiring };
		if (graph.positions !== this.#positions[side]) {
			this.#positions[side] = graph.positions;
			this.#positions[other] = this.#positionsLike(side, graph.positions);
		}
		this.#isMirroring = true;
		try {
			this.#mounted
				.get(other)
				?.graph.follow(this.startOf(other), this.#laidOutSpares[other] !== this.#laidOutSpares[side]);
		} finally {
			this.#isMirroring = false;
		}
	}

	/** Commands go to the left run. So a menu on the right is that of its counterpart, if both runs get its commands. */
	openMenuFromRight(menu: MenuAnchor): void {
		const left = this.#mounted.get(0);
		const target = this.sharesCommands ? this.#leftTargetOf(menu.target) : undefined;
		if (target === undefined) {
			left?.app.showRejection(strings.comparison.actOnLeft, menu);
			return;
		}
		// Keys and the lab's actions apply to the left run's selection.
		if (isSelectable(target)) void left?.run.selection.select(target);
		left?.openMenu({ ...menu, target });
	}

	#leftTargetOf(target: DrawnTarget): DrawnTarget | undefined {
		if (target.kind === "wall") return target;
		if (target.kind === "node") {
			const node = this.#across(1, target.node);
			return node === undefined ? undefined : { kind: "node", node };
		}
		if (target.kind === "link") {
			const link = this.#leftLinkOf(target.link);
			return link === undefined ? undefined : { kind: "link", link };
		}
		if (target.kind !== "links") return undefined;
		const links = target.links.flatMap((link) => this.#leftLinkOf(link) ?? []);
		return links.length === 0 ? undefined : { kind: "links", links, name: target.name };
	}

	#leftLinkOf(link: number): number | undefined {
		const ends = this.#plans[1].links[link];
		const a = ends && this.#across(1, ends.a);
		const b = ends && this.#across(1, ends.b);
		return a === undefined || b === undefined ? undefined : planIndexOf(this.#plans[0]).linkBetween(a, b);
	}

	#across(side: Side, vertex: number): number | undefined {
		return counterpartOf(vertex, { from: this.#plans[side], to: this.#plans[otherSide(side)] });
	}

	/** For the other side. A node that only it has goes with the rest of its folded group. */
	#expandedLike(side: Side): ReadonlySet<number> {
		const other = otherSide(side);
		const plan = this.#plans[other];
		const folds = outlineLab(plan, captionsByName).groups.filter(({ isFolded }) => isFolded);
		const isExpanded = (node: number): boolean => {
			const fellows = folds.find(({ nodes }) => nodes.includes(node))?.nodes ?? [];
			const [counterpart] = [node, ...fellows].flatMap((member) => this.#across(other, member) ?? []);
			return counterpart === undefined ? this.#expanded[other].has(node) : this.#expanded[side].has(counterpart);
		};
		return new Set([...plan.nodes.keys()].filter(isExpanded));
	}

	#positionsLike(side: Side, positions: ReadonlyMap<number, Point>): ReadonlyMap<number, Point> {
		return new Map(
			[...positions].flatMap(([vertex, position]) => {
				const counterpart = this.#across(side, vertex);
				return counterpart === undefined ? [] : [[counterpart, position] as const];
			}),
		);
	}
}
