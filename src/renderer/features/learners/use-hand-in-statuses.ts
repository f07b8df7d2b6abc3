/** Keeps the statuses of a learner's hand-ins up to date, also after work in another window or editor. */
import { useEffect, useState } from "react";
import { useApp } from "../../parts/context.ts";
import { type HandInStatus, loadHandInStatuses } from "../assignments/state/hand-in-status.ts";
import type { Learner } from "./state/learner.ts";

/** @returns by work id; null until they are loaded */
export function useHandInStatuses(learner: Learner | undefined): ReadonlyMap<string, HandInStatus> | null {
	const app = useApp();
	const [statuses, setStatuses] = useState<ReadonlyMap<string, HandInStatus> | null>(null);
	useEffect(() => {
		if (learner === undefined) return;
		const stale = new AbortController();
		void app.attempt(loadHandInStatuses(app.client, learner)).then((loaded) => {
			if (!stale.signal.aborted) setStatuses(loaded ?? new Map());
		});
		// Loading replaces `learner`, which repeats this effect.
		window.addEventListener("focus", () => void app.attempt(app.learners.load()), { signal: stale.signal });
		return () => stale.abort();
	}, [app, learner]);
	return learner === undefined ? new Map() : statuses;
}
