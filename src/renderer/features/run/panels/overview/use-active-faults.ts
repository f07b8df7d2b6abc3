/** The faults at the displayed time, for "Broken now" in the summary and in Events. */
import { useRun, useRunState } from "../../../../parts/context.ts";
import { useDerived, useStore } from "../../../../state/store.ts";
import { commandDestination } from "../../state/commands/run-commands.ts";
import { accountFeedOf } from "../../state/feeds/turning-point-feed.ts";
import { listFaultRows } from "../../status/fault-rows.ts";
import { useCanRepair } from "./FaultCardView.tsx";

export function useActiveFaults(): {
	readonly faults: ReturnType<typeof listFaultRows>;
	/** A repair is offered, and would start a branch. */
	readonly startsBranch: boolean;
} {
	const run = useRun();
	const periods = useStore(accountFeedOf(run), ({ health }) => health.faults);
	const faults = useDerived(
		run.store,
		(state) => state.listed?.view,
		(view) => (view === undefined ? [] : listFaultRows(view, periods, run.plan)),
	);
	const isPast = useRunState((state) => commandDestination(state) === "branch");
	const canRepair = useCanRepair() && faults.some(({ repair }) => repair !== null);
	return { faults, startsBranch: isPast && canRepair };
}
