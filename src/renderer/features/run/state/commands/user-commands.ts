/** Finds out whether a user has acted on a run. */
import type { LabClient } from "../../../../../contract/client.ts";
import { readEventPage } from "../../../../../contract/event-page.ts";

/** The commands of the lab's workload do not count. */
export async function hasUserCommands(client: LabClient, runId: string): Promise<boolean> {
	const range = { fromIndex: null, toIndex: null, fromUs: null, toUs: null };
	const filter = { ...range, kinds: ["commandApplied" as const], nodes: null, text: "user: " };
	const page = await client.call("log.events", { runId, ...filter, limit: 1, backwards: false });
	return readEventPage(page).length > 0;
}
