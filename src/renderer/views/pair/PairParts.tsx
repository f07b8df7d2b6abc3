/** Elements that the parts of the failover pair lesson drawing share. */
import type { ReactElement, ReactNode } from "react";
import type { NodeState } from "../../../drawing/node-state.ts";
import type { TopologyScene } from "../../../drawing/topology/topology-scene.ts";
import type { Selected } from "../../../teaching/lesson/progress/selection.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { useInvitedClass } from "../drawing/invited-targets.ts";
import { NodeIcon } from "../drawing/NodeIcon.tsx";
import type { DrawingProps } from "../service-view.ts";
import type { PairDrawingModel } from "./drawing-model.ts";

export interface PartProps extends Pick<DrawingProps, "run" | "isInteractive"> {
	readonly model: PairDrawingModel;
	readonly scene: TopologyScene | null;
}

export type Side = "one" | "two";

export const sideOf = ({ servers }: PairDrawingModel, server: string): Side =>
	servers[0]?.name === server ? "one" : "two";

interface TargetProps extends Pick<DrawingProps, "run" | "isInteractive"> {
	readonly target: Selected;
	readonly className: string;
	readonly label?: string;
	/** The node whose arrows end here in a walkthrough. */
	readonly node?: number;
	readonly children: ReactNode;
}

/** A button that selects its target while the drawing is interactive, and plain content otherwise. */
export function Target({ run, isInteractive, target, className, label, node, children }: TargetProps): ReactElement {
	const isSelected = useStore(
		run.store,
		({ selection }) =>
			selection !== null && Object.entries(target).every(([key, value]) => Reflect.get(selection, key) === value),
	);
	const invitedClass = useInvitedClass(run, target);
	if (!isInteractive)
		return (
			<span className={className} title={label} data-nodes={node}>
				{children}
			</span>
		);
	return (
		<button
			type="button"
			className={`${className} pair-target ${invitedClass}`}
			aria-label={label}
			aria-pressed={isSelected}
			onClick={() => void run.selection.select(target)}
		>
			{children}
		</button>
	);
}

export function Face({ nodeRole, state }: { readonly nodeRole: string; readonly state: NodeState }): ReactElement {
	return (
		<svg viewBox="0 0 64 64" className="lesson-drawing pair-face" aria-hidden="true">
			<NodeIcon x={29} y={35} radius={25} nodeRole={nodeRole} state={state} />
		</svg>
	);
}

/** The faults of a node that its state does not show, such as a slow processor or a wrong clock. */
export function Faults({ scene, node }: Pick<PartProps, "scene"> & { readonly node: number }): ReactElement | null {
	const { state, skew = "", faults = [] } = scene?.nodes[node] ?? {};
	const texts = [
		...(state === "slow" ? [strings.nodeStates.slow] : []),
		...(skew === "" ? [] : [strings.workspace.skew(skew)]),
		...faults,
	];
	return texts.length === 0 ? null : <span className="pair-role tone-bad">{texts.join(", ")}</span>;
}

/** The sides differ by letter and shape as well as colour. */
export function Customer({ customer, side }: { readonly customer: string; readonly side: Side }): ReactElement {
	return (
		<>
			<span className={`pair-letter side-${side}`} aria-hidden="true">
				{customer.slice(0, 1).toUpperCase()}
			</span>{" "}
			{customer}
		</>
	);
}
