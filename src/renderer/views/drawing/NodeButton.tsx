/** A node's icon, name and status. A button that selects the node while the drawing is interactive. */
import type { ReactElement } from "react";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { useInvitedClass } from "./invited-targets.ts";
import { NodeIcon } from "./NodeIcon.tsx";
import type { NodeModel } from "./node-models.ts";
import "./node-button.css";

interface NodeButtonProps {
	readonly model: NodeModel;
	readonly run: RunController;
	readonly nodeRole?: string;
	readonly isInteractive: boolean;
}

export function NodeButton({
	model: { node, name, status },
	run,
	nodeRole = "server",
	isInteractive,
}: NodeButtonProps): ReactElement {
	const isSelected = useStore(run.store, ({ selection }) => selection?.kind === "node" && selection.node === node);
	const invitedClass = useInvitedClass(run, { kind: "node", node });
	const content = (
		<>
			<svg viewBox="0 0 64 64" className="lesson-drawing node-button-face" aria-hidden="true">
				<NodeIcon x={29} y={35} radius={25} nodeRole={nodeRole} state={status} />
			</svg>
			<span>
				<strong>{name}</strong>
				{status !== "up" && (
					<span className={`tone-${status === "off" ? "quiet" : "bad"} node-button-state`}>
						{strings.nodeStates[status]}
					</span>
				)}
			</span>
		</>
	);
	if (!isInteractive)
		return (
			<p className="node-button" data-nodes={node}>
				{content}
			</p>
		);
	return (
		<button
			type="button"
			className={`node-button ${invitedClass}`}
			aria-pressed={isSelected}
			onClick={() => void run.selection.select({ kind: "node", node })}
		>
			{content}
		</button>
	);
}
