/** Says beside the clock how many threads run the nodes, and leads to a node's thread in the inspector. */
import type { ReactElement } from "react";
import { useRun, useRunState } from "../../../parts/context.ts";
import { inspectorView } from "../panels/inspect/inspector-view.ts";
import { hasThread, summariseThreads } from "../panels/inspect/thread-text.ts";
import { useThreadSituation } from "../panels/inspect/use-thread-situation.ts";
import type { RunState } from "../state/run-state.ts";

/** The selected node, or else the first that has a thread. */
function nodeToInspect({ selection, listed }: RunState): number {
	if (selection?.kind === "node") return selection.node;
	return Math.max(0, listed?.view.nodes.findIndex(hasThread) ?? 0);
}

export function ThreadsLabel(): ReactElement {
	const run = useRun();
	const situation = useThreadSituation();
	const text = useRunState(({ present }) => summariseThreads(situation, present?.view.nodes ?? []).text);
	const { reason } = summariseThreads(situation, []);
	const inspect = (): void => {
		inspectorView.set({ isThreadWanted: true, isDetailsOpen: true });
		run.selection.inspect({ kind: "node", node: nodeToInspect(run.state) });
	};
	const className = situation.sharingText === null ? "run-threads" : "run-threads is-shared";
	return (
		<button type="button" className={`button quiet ${className}`} title={reason} onClick={inspect}>
			{text}
		</button>
	);
}
