/** Hook for the latest published facts at a run's displayed time. */
import { useEffect, useState } from "react";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { LatestFactsFeed } from "../../features/run/state/feeds/latest-facts-feed.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";

/** The hook's result until the first reply. */
export const noFacts: readonly FactEntry[] = [];

export function useRunFacts(run: RunController, factNames: readonly string[]): readonly FactEntry[] {
	const [entries, setEntries] = useState(noFacts);
	useEffect(() => {
		const nameIndexes = factNames.map((name) => run.plan.names.indexOf(name)).filter((name) => name >= 0);
		const setOutdated = (isOutdated: boolean): void => run.busyIndicator.setOutdated(feed, isOutdated);
		const feed = new LatestFactsFeed({
			client: run.client,
			runId: run.id,
			names: nameIndexes,
			fail: (error) => {
				setOutdated(false);
				run.fail(error);
			},
			onFacts: (latest) => {
				setEntries(latest);
				setOutdated(false);
			},
			onOutdated: () => setOutdated(true),
		});
		const refresh = (): void => {
			const { cursorUs, run: view, seekCount } = run.state;
			feed.request({ atUs: cursorUs, version: cursorUs === null ? view.events + view.committedEvents : 0, seekCount });
		};
		refresh();
		const unsubscribe = run.store.subscribe(refresh);
		return () => {
			unsubscribe();
			feed.close();
			setOutdated(false);
		};
	}, [run, factNames]);
	return entries;
}
