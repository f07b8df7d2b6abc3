/** Lesson drawing of many web servers: one cell each, filled according to its load. */
import { type ReactElement, useMemo } from "react";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { useStore } from "../../state/store.ts";
import { ServerGrid } from "../parts/ServerGrid.tsx";
import { lessonServersStrings as labels } from "./lesson-strings.ts";
import { computeServerLoads } from "./server-loads.ts";

interface ServersDrawingProps {
	readonly run: RunController;
	/** The load balancer caps the load and turns visitors away, so the load alone would look healthy. */
	readonly isAtLimit: boolean;
}

export function ServersDrawing({ run, isAtLimit }: ServersDrawingProps): ReactElement {
	const nodes = useStore(run.store, ({ shown }) => shown?.view.nodes);
	const { cells, upCount, loadPercent } = useMemo(() => computeServerLoads(run.plan, nodes ?? []), [run, nodes]);
	return (
		<section className={isAtLimit ? "view is-at-limit" : "view"} aria-label={labels.title}>
			<p className="lead" role="status">
				<strong>{labels.runningCount(upCount, cells.length)}</strong>, {labels.meanLoad(loadPercent)}
			</p>
			<ServerGrid label={labels.title} cells={cells} />
			<p className="soft">{isAtLimit ? labels.atLimit : labels.key}</p>
		</section>
	);
}
