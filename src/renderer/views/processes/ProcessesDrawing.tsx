/** Lesson drawing of what runs where: each node contains its process, and each process its services. */
import type { ReactElement } from "react";
import { required } from "../../../shared/errors.ts";
import { useStore } from "../../state/store.ts";
import { NodeButton } from "../drawing/NodeButton.tsx";
import { listNodes } from "../drawing/node-models.ts";
import { useRunTotal } from "../drawing/use-run-total.ts";
import { StatusBadge } from "../parts/Badge.tsx";
import type { DrawingProps } from "../service-view.ts";
import { lessonProcessStrings as labels } from "./lesson-strings.ts";
import "./processes.css";

export function ProcessesDrawing({ run, isInteractive }: DrawingProps): ReactElement {
	const cluster = useStore(run.store, ({ shown }) => shown?.view);
	const boxes = listNodes(run.plan, cluster).map((model) => {
		const { node, name, status } = model;
		const { role, services } = required(run.plan.nodes[node], "the drawn node");
		const isNew = cluster?.nodes[node]?.restartedUs !== undefined;
		return (
			<li key={name} className={status === "down" ? "process-node is-down" : "process-node"}>
				<NodeButton model={model} run={run} nodeRole={role} isInteractive={isInteractive} />
				<div className="process">
					<p>{status === "down" ? labels.ended : isNew ? labels.newProcess : labels.process}</p>
					<ul>
						{services.map(({ service }) => (
							<li key={service}>
								<strong>{labels.service(service)}</strong>
								<StatusBadge status={status} />
								{service === "ping" && <Pings run={run} node={name} />}
							</li>
						))}
					</ul>
				</div>
			</li>
		);
	});
	return <ul className="process-nodes">{boxes}</ul>;
}

function Pings({ run, node }: Pick<DrawingProps, "run"> & { readonly node: string }): ReactElement {
	const finished = useRunTotal(run, `count spanFinished of ${node}`);
	const failed = useRunTotal(run, `errors of ping at ${node}`);
	return <span className="soft">{labels.pings(Math.max(0, finished - failed), failed)}</span>;
}
