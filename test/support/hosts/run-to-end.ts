/** Runs a lab to its end through a lab service, and reads its whole event log. */
import { expect } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import { type EventPage, type PagedEvent, readEventPage } from "../../../src/contract/event-page.ts";
import type { Push } from "../../../src/contract/pushes.ts";
import { nextPush, startRequest } from "./lab-window.ts";

export type RunView = Push<"run">["run"];

/** Starts a run and waits for it to end. */
export async function runToEnd(
	client: LabClient,
	lab: string,
	overrides: Parameters<typeof startRequest>[1] = {},
): Promise<RunView> {
	const ended = nextPush(client, "run", ({ run }) => run.mode === "ended" || run.mode === "failed");
	await client.call("runs.start", startRequest(lab, overrides));
	const { run } = await ended;
	expect(run.error).toBeNull();
	return run;
}

export async function readAllEvents(client: LabClient, runId: string): Promise<PagedEvent[]> {
	const events: PagedEvent[] = [];
	for (let from: number | null = 0; from !== null;) {
		const page: EventPage = await client.call("log.events", {
			runId,
			fromIndex: from,
			toIndex: null,
			fromUs: null,
			toUs: null,
			kinds: null,
			nodes: null,
			text: null,
			limit: 2_000,
			backwards: false,
		});
		events.push(...readEventPage(page));
		from = page.nextIndex;
	}
	return events;
}
