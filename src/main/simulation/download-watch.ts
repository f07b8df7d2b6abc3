/** Reports the files that a shell's `download` has read. Runs on the cluster thread. */
import type { EventObserver } from "../../core/log-sink.ts";
import { fileDownloaded } from "../../os/shell/fact-names.ts";
import { bodyOf, kindId, offsetOf, readUs, recordAtWord } from "../../shared/events/event-record.ts";
import { decodeOrNull } from "../../shared/events/preview.ts";
import { type FactValue, isMalformedFact } from "../../shared/fact.ts";
import type { Download, RunTask } from "./cluster-protocol.ts";

const nameOffset = offsetOf("factStated", "name");

/** Leaves out what a branch only repeats. */
export function watchDownloads({ plan, fork }: RunTask, report: (download: Download) => void): EventObserver {
	const nameIndex = plan.names.indexOf(fileDownloaded);
	const factKindId = kindId("factStated");
	return {
		kindIds: new Set([factKindId]),
		onEvent(words, start, index) {
			if (words[start] !== factKindId || words[start + nameOffset] !== nameIndex) return;
			const value = decodeOrNull(bodyOf(words, start));
			if (readUs(words, start + recordAtWord) < (fork?.atUs ?? 0) || isMalformedFact(fileDownloaded, value)) return;
			const { name, content } = value as FactValue<typeof fileDownloaded>;
			// A view would send the log's whole buffer.
			report({ index, name, content: new Uint8Array(content) });
		},
	};
}
