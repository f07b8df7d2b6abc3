/**
 * A temporary simulation run that the lesson UI displays. It is driven to run points (`RunPoint`: a lab setup, seed,
 * commands and simulation time) that the lesson engine computed. It does not affect the student's progress, and is
 * rebuilt after a reload.
 */
import { canContinueTo, type RunPoint } from "../../../../teaching/lesson/progress/simulation.ts";
import type { Speed } from "../../../maths/speed-scale.ts";
import { ignoreEndedRun } from "../../../state/ignore-rejection.ts";
import { RunController } from "../../run/state/run-controller.ts";
import type { RunHost } from "../../run/state/run-host.ts";

export class LessonRun {
	readonly controller: RunController;
	/** Simulation time at which the latest `advance` began. Replays start here. */
	segmentFromUs = 0;
	readonly #host: RunHost;
	readonly #unsubscribe: readonly (() => void)[];
	/** The run's current position, or its target while it advances. */
	#target: RunPoint;
	#recheckWait: () => void = () => {};
	#isClosed = false;

	private constructor(host: RunHost, controller: RunController, point: RunPoint) {
		this.#host = host;
		this.controller = controller;
		this.#target = point;
		const { client } = host;
		this.#unsubscribe = [
			client.on("status", (status) => status.run.id === controller.id && controller.onStatus(status)),
			client.on(
				"scanProgress",
				({ runId, done, total }) => runId === controller.id && controller.onScanProgress(done, total),
			),
			client.on("run", ({ run }) => run.id === controller.id && controller.onRun(run)),
		];
	}

	/** Starts paused at time 0. @throws QuorateError if the lab service rejects the request */
	static async start(host: RunHost, lessonTitle: string, { setup, seed }: RunPoint): Promise<LessonRun> {
		// `story` is the API's name for the scenario's timed commands.
		const { commands: story, ...lab } = setup;
		const { run } = await host.client.call("runs.start", {
			...lab,
			story,
			seed,
			untilUs: null,
			detail: "full",
			// Speed "max" selects the inline executor, which suits lessons with dozens of nodes.
			speed: "max",
			startPaused: true,
			exploreRaces: false,
			session: null,
			scratch: true,
			lessonTitle,
		});
		return new LessonRun(host, await RunController.open(host, run), { setup, seed, commands: [], atUs: 0 });
	}

	/** The run's current position, or its target while it advances. */
	get point(): RunPoint {
		return this.#target;
	}

	/** Whether the run can get to `point` by continuing, without a restart. */
	canReach(point: RunPoint): boolean {
		return this.controller.canAdvance && canContinueTo(this.#target, point);
	}

	/**
	 * Sends the point's commands that were not sent yet. Requires `canReach(point)`.
	 * @returns the commands that the cluster rejected immediately; `refusal` is the reason
	 */
	async schedule({ commands }: RunPoint): Promise<readonly { readonly line: string; readonly refusal: string }[]> {
		this.toPresent();
		const replies = [];
		for (const command of commands.slice(this.#target.commands.length)) {
			const { refusal } = await this.#host.client.call("runs.command", { runId: this.controller.id, ...command });
			this.#target = { ...this.#target, commands: [...this.#target.commands, command] };
			replies.push({ line: command.line, refusal });
		}
		return replies.filter(({ refusal }) => refusal !== "");
	}

	/** Runs until `atUs`. Resolves when the run has paused there, has failed, or is closed. */
	async advance(atUs: number, speed: Speed): Promise<void> {
		if (atUs <= this.#target.atUs || this.#isClosed) return;
		this.segmentFromUs = this.#target.atUs;
		this.#target = { ...this.#target, atUs };
		await this.resume(speed);
		await new Promise<void>((resolve) => {
			const resolveIfStopped = (): void => {
				const { mode, virtualUs } = this.controller.state.run;
				if (!this.#isClosed && this.controller.canAdvance && (mode === "running" || virtualUs < atUs)) return;
				unsubscribe();
				resolve();
			};
			const unsubscribe = this.controller.store.subscribe(resolveIfStopped);
			this.#recheckWait = resolveIfStopped;
			resolveIfStopped();
		});
	}

	/** Resumes the run until its target time. */
	async resume(speed: Speed): Promise<void> {
		const { controller } = this;
		if (controller.state.run.virtualUs >= this.#target.atUs) return;
		await Promise.all([
			controller.setSpeed(speed),
			this.#host.client.call("runs.runUntil", { runId: controller.id, untilUs: this.#target.atUs, waitFor: null }),
		]);
	}

	/** If the user has rewound the view, moves it back to the run's latest time. */
	toPresent(): void {
		if (this.controller.state.cursorUs !== null) void this.controller.toEnd();
	}

	close(): void {
		if (this.#isClosed) return;
		this.#isClosed = true;
		this.#recheckWait();
		for (const unsubscribe of this.#unsubscribe) unsubscribe();
		this.controller.close();
		this.#host.client.call("runs.stop", { runId: this.controller.id }).catch(ignoreEndedRun);
	}
}
