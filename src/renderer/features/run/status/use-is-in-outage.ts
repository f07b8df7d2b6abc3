/** Whether a run has an outage at the time that the status sentence describes. */
import { isActiveAt } from "../../../../shared/health/health.ts";
import { useStore } from "../../../state/store.ts";
import { accountFeedOf } from "../state/feeds/turning-point-feed.ts";
import type { RunController } from "../state/run-controller.ts";
import { listedUs } from "../state/run-state.ts";

export function useIsInOutage(run: RunController): boolean {
	const atUs = useStore(run.store, listedUs);
	const outages = useStore(accountFeedOf(run), ({ health }) => health.outages);
	return outages.some((outage) => isActiveAt(outage, atUs));
}
