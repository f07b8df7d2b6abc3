/** A run that is recorded step by step, with the timelines that the window and an export get from it. */
import { onTestFinished } from "vitest";
import { timelineReply } from "../../../src/contract/timeline-views.ts";
import type { StateTimelineData, TimeSpan } from "../../../src/drawing/state-timeline/timeline-data.ts";
import { OpenLogs } from "../../../src/main/log-queries/open-logs.ts";
import type { LogLocation } from "../../../src/main/session-store/log-location.ts";
import type { Session } from "../../../src/main/session-store/reader.ts";
import { readStateTimeline } from "../../../src/main/timeline/read-state-timeline.ts";
import type { TimelineChoice } from "../../../src/main/timeline/timeline-frame.ts";
import { registry } from "../../../src/os/registry.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import type { SessionDetail } from "../../../src/shared/session/session.ts";
import { ProgramRecording } from "../programs/program-session.ts";
import { TempFolder } from "../temp-folder.ts";

export function drain<Result>(generator: Generator<unknown, Result>): Result {
	for (let step = generator.next(); ; step = generator.next()) if (step.done) return step.value;
}

/** Create it inside a test, and finish it there. */
export class TimelineRun {
	readonly recording: ProgramRecording;
	readonly #logs = new OpenLogs(registry);
	#location: LogLocation;

	constructor(plan: Plan, detail: SessionDetail = "full") {
		const folder = new TempFolder();
		this.recording = new ProgramRecording(folder.file("run.quorate"), plan, detail, registry);
		this.#location = this.recording.advance(0);
		onTestFinished(() => {
			this.forget();
			folder.remove();
		});
	}

	get path(): string {
		return this.#location.path;
	}

	get session(): Session {
		return this.#logs.open(this.#location).session;
	}

	advance(untilUs: number): this {
		this.#location = { ...this.recording.advance(untilUs), flushedUs: untilUs };
		return this;
	}

	finish(): this {
		this.forget();
		this.#location = { ...this.recording.finish(), isFinished: true };
		return this;
	}

	/** The next query starts without indexes. */
	forget(): this {
		this.#logs.forget(this.#location.path);
		return this;
	}

	exported(choice: TimelineChoice = {}): StateTimelineData {
		return drain(readStateTimeline(this.session, choice));
	}

	async inWindow(range?: TimeSpan, yieldControl = async (): Promise<void> => {}): Promise<StateTimelineData> {
		const location = this.#location;
		const context = { log: () => this.#logs.open(location), sliceEvents: 100_000, yieldControl };
		const { timeline } = this.#logs.indexesFor(location, context.log());
		const request = { fromUs: null, toUs: null, nodes: null, ...range };
		return timelineReply.parse(await timeline.query(context, request, location.flushedUs));
	}
}
