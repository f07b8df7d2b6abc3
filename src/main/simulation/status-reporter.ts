/**
 * Sends the status of a run from the cluster thread: decides when one is due, and measures the pace that it reports.
 * Never advances the kernel.
 */

import type { CheckSet } from "../../core/checks/check-set.ts";
import type { Kernel } from "../../core/kernel.ts";
import type { Projection } from "../../shared/projection/projection.ts";
import type { FromCluster, RunMode, RunStatus, RunTask } from "./cluster-protocol.ts";
import type { LiveState } from "./live-state.ts";
import type { Pacer } from "./pacer.ts";
import type { RunRecording } from "./run-recording.ts";

interface StatusReporterDependencies {
	readonly task: Pick<RunTask, "statusEveryMs" | "untilUs">;
	readonly kernel: Kernel;
	readonly projection: Projection;
	readonly checks: CheckSet;
	/** Null for a headless run. */
	readonly liveState: LiveState | null;
	readonly recording: Pick<RunRecording, "committedEvents">;
	readonly pacer: Pick<Pacer, "speed">;
	/** Wall time at which the run started. */
	readonly startMs: number;
	mode(): RunMode;
	post(message: FromCluster): void;
}

const paceSampleMs = 1_000;
const firstPaceSampleMs = 250;
/** Shortest time between two forecasts of a running run. */
const forecastIntervalMs = 250;
/**
 * With more messages in flight, a status is expensive to send and draw so a running run sends half as many, with fewer
 * messages.
 */
const crowdedFlightCount = 200;
/** A status lists every node and link, so the interval is multiplied by the number of hundreds of nodes, up to a limit. */
const largeCluster = { nodesPerInterval: 100, intervalsMax: 5 };

export class StatusReporter {
	readonly #run: StatusReporterDependencies;
	/** 0 after a change that must be reported at once. Infinite while a paused run has nothing new to report. */
	#dueMs = 0;
	/** `committedEvents` of the last status report. */
	#reportedCommittedEvents = 0;
	#lastForecast = { revision: -1, atMs: Number.NEGATIVE_INFINITY };
	#pace: { readonly fromMs: number; readonly fromUs: number; readonly ratio: number };

	constructor(run: StatusReporterDependencies) {
		this.#run = run;
		this.#pace = { fromMs: run.startMs, fromUs: 0, ratio: 0 };
	}

	/** Whether a status must be sent without waiting for the next interval. */
	get isDueAtOnce(): boolean {
		return (this.#dueMs === 0 || this.#hasFileCaughtUp()) && this.#run.task.statusEveryMs > 0;
	}

	makeDue(): void {
		this.#dueMs = 0;
	}

	/** Neither a pause nor a replay counts towards the pace. */
	restartPace(nowMs: number): void {
		this.#pace = { fromMs: nowMs, fromUs: this.#run.kernel.nowUs, ratio: 0 };
	}

	reportIfDue(nowMs: number): void {
		const { task, kernel, mode } = this.#run;
		if (task.statusEveryMs === 0 || (nowMs < this.#dueMs && !this.#hasFileCaughtUp())) return;
		const { nodesPerInterval, intervalsMax } = largeCluster;
		const sizeFactor = Math.min(intervalsMax, Math.floor(kernel.plan.nodes.length / nodesPerInterval));
		const intervalMs = task.statusEveryMs * Math.max(sizeFactor, this.#isCrowded ? 2 : 1);
		this.#dueMs = mode() === "paused" ? Number.POSITIVE_INFINITY : nowMs + intervalMs;
		this.#measurePace(nowMs);
		this.report(nowMs);
	}

	report(nowMs: number): void {
		const { task, kernel, projection, checks, liveState, recording, pacer, startMs, mode, post } = this.#run;
		projection.advanceTo(kernel.nowUs);
		this.#reportedCommittedEvents = recording.committedEvents;
		post({
			kind: "status",
			status: {
				mode: mode(),
				virtualUs: kernel.nowUs,
				untilUs: task.untilUs,
				wallMs: nowMs - startMs,
				paceRatio: this.#pace.ratio,
				speed: pacer.speed,
				view: projection.snapshot(),
				checks: checks.verdicts(kernel.nowUs),
				committedEvents: this.#reportedCommittedEvents,
				...this.#forecastIfDue(nowMs),
				...(liveState === null
					? {}
					: { renderState: liveState.renderState(this.#viewerPaceRatio, { isSampled: this.#isCrowded }) }),
			},
		});
	}

	get #isCrowded(): boolean {
		return this.#run.mode() === "running" && this.#run.kernel.inFlightCount > crowdedFlightCount;
	}

	#hasFileCaughtUp(): boolean {
		return this.#run.mode() === "paused" && this.#run.recording.committedEvents !== this.#reportedCommittedEvents;
	}

	#forecastIfDue(nowMs: number): Pick<RunStatus, "plannedFaults"> {
		const { task, kernel, liveState, mode } = this.#run;
		const revision = kernel.scheduleRevision;
		const isTooSoon = mode() === "running" && nowMs - this.#lastForecast.atMs < forecastIntervalMs;
		if (liveState === null || revision === this.#lastForecast.revision || isTooSoon) return {};
		this.#lastForecast = { revision, atMs: nowMs };
		return { plannedFaults: kernel.plannedFaults(task.untilUs) };
	}

	/** Simulated seconds per wall second, as the viewer perceives it. */
	get #viewerPaceRatio(): number {
		const { speed } = this.#run.pacer;
		return speed === "max" ? Math.max(1, this.#pace.ratio) : speed;
	}

	#measurePace(nowMs: number): void {
		const { fromMs, fromUs } = this.#pace;
		const { nowUs } = this.#run.kernel;
		if (nowMs - fromMs < (this.#pace.ratio > 0 ? paceSampleMs : firstPaceSampleMs)) return;
		this.#pace = { fromMs: nowMs, fromUs: nowUs, ratio: (nowUs - fromUs) / 1_000 / (nowMs - fromMs) };
	}
}
