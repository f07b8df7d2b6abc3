/** Makes the start of an export in memory, with the code that writes its file. Runs on a reader thread. */

import { setTimeout as delay } from "node:timers/promises";
import type { CallReply, CallRequest } from "../../contract/calls.ts";
import type { ServiceRegistry } from "../../core/node-api.ts";
import type { Explanation } from "../../shared/batch/explanation.ts";
import { explainFailures } from "../batch/why/explain-session.ts";
import { exportSession } from "../export/export.ts";
import { withFileName } from "../export/source.ts";
import type { LogLocation, OpenLog } from "../session-store/log-location.ts";
import { toExportOptions } from "./export-job.ts";
import { OpenLogs } from "./open-logs.ts";
import type { QueryHooks } from "./query-hooks.ts";

const cancelPollMs = 100;
/** Exports yield very often, and each turn of the scheduler waits for the event loop. */
const sliceMs = 15;

export interface PreviewParams {
	readonly location: LogLocation;
	readonly request: Omit<CallRequest<"exports.preview">, "runId">;
	/** See `ExportParams.fileName`. */
	readonly fileName?: string | undefined;
	readonly explanation: Explanation | null;
}

/** Stops an export that has written enough. */
class PreviewFull extends Error {}

export async function previewExport(
	{ location, request, fileName, explanation }: PreviewParams,
	{ registry, yieldControl }: { readonly registry: ServiceRegistry } & Pick<QueryHooks, "yieldControl">,
): Promise<CallReply<"exports.preview">> {
	const chunks: Uint8Array[] = [];
	let roomBytes = request.bytesMax;
	let sliceStartMs = performance.now();
	const write = async (chunk: Uint8Array): Promise<void> => {
		chunks.push(chunk.subarray(0, roomBytes));
		roomBytes -= chunk.length;
		if (roomBytes < 0) throw new PreviewFull();
	};
	const onYield = async (): Promise<void> => {
		if (performance.now() - sliceStartMs < sliceMs) return;
		await yieldControl();
		sliceStartMs = performance.now();
	};
	// The reader's own sessions can be refreshed or closed by the queries that run in between.
	const logs = new OpenLogs(registry);
	try {
		const log = logs.open(location);
		await exportSession(
			withFileName(log.session, fileName),
			request.format,
			{ write, onYield },
			{ ...toExportOptions({ location, request }, log), explanation },
		);
	} catch (error) {
		if (!(error instanceof PreviewFull)) throw error;
	} finally {
		logs.close();
	}
	return { bytes: new Uint8Array(Buffer.concat(chunks)), isTruncated: roomBytes < 0 };
}

/** Polls for cancellation, because the one-file page cannot terminate this thread, and with it the experiments. */
export async function explainForPreview(
	{ session, branch }: OpenLog,
	{ yieldControl }: QueryHooks,
): Promise<Explanation | null> {
	const controller = new AbortController();
	const explanation = explainFailures(session, branch, { signal: controller.signal });
	const settled = Promise.allSettled([explanation]);
	try {
		while ((await Promise.race([settled, delay(cancelPollMs)])) === undefined) await yieldControl();
	} catch (error) {
		controller.abort();
		throw error;
	}
	return explanation;
}
