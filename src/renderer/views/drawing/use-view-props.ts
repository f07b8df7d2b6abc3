/** Hook for the input of a view model at a run's displayed time. */
import { useMemo } from "react";
import { isSpare } from "../../../shared/plan/spares.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { useStore } from "../../state/store.ts";
import { useRunFacts } from "./use-run-facts.ts";

export function useViewProps(run: RunController, factNames: readonly string[]): Omit<ViewProps, "command"> {
	const facts = useRunFacts(run, factNames);
	const cluster = useStore(run.store, ({ shown }) => shown?.view);
	return useMemo(
		() => ({
			plan: run.plan,
			atUs: cluster?.virtualUs ?? 0,
			facts,
			cluster,
			// Every node is still booting at time 0, which is not a fault.
			statusOf(node) {
				if (cluster !== undefined && cluster.virtualUs > 0) return cluster.nodes[node]?.status ?? "down";
				return isSpare(node, run.plan) ? "off" : "up";
			},
			nameOf: ({ name }) => run.plan.names[name] ?? "",
		}),
		[run, facts, cluster],
	);
}
