/** Wraps a session to report export progress. Drawings and the report may make several passes over the log. */
import type { ExportChoice } from "../../shared/session/export-formats.ts";
import type { Session } from "../session-store/reader.ts";
import type { ExportSource } from "./source.ts";

/** Approximate number of passes over the log for each format. */
const passCounts: { readonly [F in ExportChoice]: number } = {
	jsonl: 1,
	csv: 1,
	"csv-excel": 1,
	shiviz: 1,
	trace: 1,
	otlp: 1,
	pcapng: 1,
	"svg-topology": 1,
	"svg-timeline": 1,
	html: 7,
	replay: 1,
};

export interface ProgressSourceOptions {
	readonly session: Session;
	readonly branch: number;
	/** Number of events available to the export. */
	readonly eventCount: number;
	readonly format: ExportChoice;
	/** Called every few thousand events. `done` never decreases. */
	readonly onProgress: (done: number, total: number) => void;
}

const progressIntervalEvents = 4_096;

export function progressSource({
	session,
	branch,
	eventCount,
	format,
	onProgress,
}: ProgressSourceOptions): ExportSource {
	const total = Math.max(1, eventCount) * passCounts[format];
	let passesDone = 0;
	let done = 0;
	const reportProgress = (index: number): void => {
		// After a pass that ends early, the next one may start at a lower position.
		done = Math.min(total - 1, Math.max(done, passesDone * eventCount + index));
		onProgress(done, total);
	};
	return {
		header: session.header,
		plan: session.plan,
		path: session.path,
		labText: session.labText,
		guide: () => session.guide(),
		damage: session.damage,
		branches: session.branches,
		head: (branchNumber) => session.head(branchNumber),
		commands: (branchNumber) => session.commands(branchNumber),
		notes: () => session.notes(),
		*events(query = {}) {
			if (eventCount === 0) return;
			const toIndex = Math.min(query.toIndex ?? eventCount - 1, eventCount - 1);
			const events = session.events({ branch, ...query, toIndex });
			// A timeline looks at short ranges before its pass.
			if (query.fromUs !== undefined && (format === "svg-timeline" || format === "html")) return yield* events;
			for (const event of events) {
				if (event.index % progressIntervalEvents === 0) reportProgress(event.index);
				yield event;
			}
			// A single-event lookup does not count as a pass.
			if (toIndex > (query.fromIndex ?? 0)) passesDone++;
		},
	};
}
