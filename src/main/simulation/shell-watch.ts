/** Reports to the command line what a Unix shell downloads, and which of its lines run. Runs on the cluster thread. */
import type { EventObserver } from "../../core/log-sink.ts";
import { fileDownloaded, lineTyped } from "../../os/shell/fact-names.ts";
import { bodyOf, kindId, offsetOf, readUs, recordAtWord, recordNodeWord } from "../../shared/events/event-record.ts";
import { decodeOrNull } from "../../shared/events/preview.ts";
import { type FactValue, isMalformedFact } from "../../shared/fact.ts";
import type { RunTask, ShellReport } from "./cluster-protocol.ts";

const nameOffset = offsetOf("factStated", "name");
const factKindId = kindId("factStated");
const crashKindId = kindId("nodeCrashed");

export function watchShells({ plan, fork }: RunTask, report: (message: ShellReport) => void): EventObserver {
	const [downloadName, lineName] = [fileDownloaded, lineTyped].map((name) => plan.names.indexOf(name));
	return {
		kindIds: new Set([factKindId, crashKindId]),
		onEvent(words, start, index) {
			const node = words[start + recordNodeWord] as number;
			if (words[start] === crashKindId) report({ kind: "shellLine", node, line: null });
			const name = words[start + nameOffset];
			if (words[start] !== factKindId || (name !== downloadName && name !== lineName)) return;
			const value = decodeOrNull(bodyOf(words, start));
			if (isMalformedFact(name === lineName ? lineTyped : fileDownloaded, value)) return;
			if (name === lineName) report({ kind: "shellLine", node, line: value as FactValue<typeof lineTyped> });
			// A branch only repeats the earlier downloads.
			else if (readUs(words, start + recordAtWord) >= (fork?.atUs ?? 0)) {
				const file = value as FactValue<typeof fileDownloaded>;
				// A view would send the log's whole buffer.
				report({ kind: "download", index, name: file.name, content: new Uint8Array(file.content) });
			}
		},
	};
}
