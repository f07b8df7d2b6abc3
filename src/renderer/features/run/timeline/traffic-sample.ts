/** Reads the messages around a time from the event log, for the timeline's automatic zoom. No canvas access. */
import type { LabClient } from "../../../../contract/client.ts";
import { readEventPage } from "../../../../contract/event-page.ts";
import type { EventKind } from "../../../../shared/events/event-schema.ts";
import { messagesMaxFor, type TrafficSample } from "./readable-span.ts";

export interface SampleRequest {
	readonly runId: string;
	readonly atUs: number;
	readonly widthPx: number;
}

export async function sampleTraffic(
	client: LabClient,
	{ runId, atUs, widthPx }: SampleRequest,
	signal: AbortSignal,
): Promise<TrafficSample> {
	const anchorUs = Math.floor(atUs);
	const readTimes = async (kinds: readonly EventKind[] | null, backwards: boolean): Promise<readonly number[]> => {
		const range = backwards ? { fromUs: null, toUs: anchorUs } : { fromUs: anchorUs + 1, toUs: null };
		const filter = { fromIndex: null, toIndex: null, kinds, nodes: null, text: null };
		const page = await client.call(
			"log.events",
			{ runId, ...range, ...filter, limit: messagesMaxFor(widthPx), backwards },
			{ signal },
		);
		return readEventPage(page).map((event) => event.atUs);
	};
	const readNearest = async (kinds: readonly EventKind[] | null): Promise<readonly number[]> =>
		(await Promise.all([readTimes(kinds, true), readTimes(kinds, false)])).flat();
	const sentUs = await readNearest(["messageSent"]);
	const timesUs = sentUs.length > 0 ? sentUs : await readNearest(null);
	if (sentUs.length === 0) return { anchorUs, timesUs, latenciesUs: [] };
	const range = { fromUs: Math.min(...sentUs), toUs: Math.max(...sentUs) + 1 };
	const { messages } = await client.call("log.messages", { runId, ...range, nodes: null, limit: 5_000 }, { signal });
	// Slow messages that only pass through the range would outnumber the fast ones.
	const delivered = messages.filter(
		(message) => message.fate === "delivered" && (message.sentUs >= range.fromUs || message.endUs <= range.toUs),
	);
	return { anchorUs, timesUs, latenciesUs: delivered.map((message) => message.endUs - message.sentUs) };
}
