/** A scratch run that draws the engine's run points. It decides nothing: a reload rebuilds it from the log. */
import { leadsTo, type RunPoint } from "../../../shared/lesson/simulation.ts";
import type { Speed } from "../../maths/speed-scale.ts";
import { ignoreRejection } from "../ignore-rejection.ts";
import { RunController } from "../run-controller.ts";
import type { RunHost } from "../run-host.ts";

export class LessonRun {
	readonly controller: RunController;
	/** Start of the last played segment, for "Watch again". */
	segmentFromUs = 0;
	readonly #host: RunHost;
	readonly #unsubscribe: readonly (() => void)[];
	/** The run's current position, or its target while it advances. */
	#point: RunPoint;
	#cancelWait: () => void = () => {};
	#isClosed = false;

	private constructor(host: RunHost, controller: RunController, point: RunPoint) {
		this.#host = host;
		this.controller = controller;
		this.#point = point;
		const { client } = host;
		this.#unsubscribe = [
			client.on("status", (status) => status.run.run === controller.id && controller.onStatus(status)),
			client.on("reading", ({ run, done, total }) => run === controller.id && controller.onReading(done, total)),
			client.on("run", ({ run }) => run.run === controller.id && controller.onRun(run)),
		];
	}

	/** Starts paused at time 0. @throws QuorateError if the lab service rejects the request */
	static async start(host: RunHost, lessonTitle: string, { setup, seed }: RunPoint): Promise<LessonRun> {
		const { commands: story, ...lab } = setup;
		const { run } = await host.client.call("runs.start", {
			...lab,
			story,
			seed,
			untilUs: null,
			detail: "full",
			// This selects the inline executor: a lesson can have dozens of nodes.
			speed: "max",
			startPaused: true,
			exploreRaces: false,
			session: null,
			scratch: true,
			lessonTitle,
		});
		return new LessonRun(host, await RunController.open(host, run), { setup, seed, commands: [], atUs: 0 });
	}

	get point(): RunPoint {
		return this.#point;
	}

	canReach(point: RunPoint): boolean {
		return this.controller.canAdvance && leadsTo(this.#point, point);
	}

	/** Sends the outstanding commands of a reachable point. @returns those that the cluster rejected immediately */
	async schedule({ commands }: RunPoint): Promise<readonly { readonly line: string; readonly refusal: string }[]> {
		this.toPresent();
		const replies = [];
		for (const command of commands.slice(this.#point.commands.length)) {
			const { refusal } = await this.#host.client.call("runs.command", { run: this.controller.id, ...command });
			this.#point = { ...this.#point, commands: [...this.#point.commands, command] };
			replies.push({ line: command.line, refusal });
		}
		return replies.filter(({ refusal }) => refusal !== "");
	}

	/** Resolves when the run has paused at this time, has failed, or is closed. */
	async advance(atUs: number, speed: Speed): Promise<void> {
		if (atUs <= this.#point.atUs || this.#isClosed) return;
		this.segmentFromUs = this.#point.atUs;
		this.#point = { ...this.#point, atUs };
		await this.resume(speed);
		await new Promise<void>((resolve) => {
			const check = (): void => {
				const { mode, virtualUs } = this.controller.state.run;
				if (!this.#isClosed && this.controller.canAdvance && (mode === "running" || virtualUs < atUs)) return;
				unsubscribe();
				resolve();
			};
			const unsubscribe = this.controller.store.subscribe(check);
			this.#cancelWait = check;
			check();
		});
	}

	/** Continues towards its point, never past it. */
	async resume(speed: Speed): Promise<void> {
		const { controller } = this;
		if (controller.state.run.virtualUs >= this.#point.atUs) return;
		await Promise.all([controller.setSpeed(speed), this.#host.client.call("runs.runUntil", { run: controller.id, untilUs: this.#point.atUs, waitFor: null })]);
	}

	toPresent(): void {
		if (this.controller.state.cursorUs !== null) void this.controller.toEnd();
	}

	close(): void {
		if (this.#isClosed) return;
		this.#isClosed = true;
		this.#cancelWait();
		for (const unsubscribe of this.#unsubscribe) unsubscribe();
		this.controller.close();
		this.#host.client.call("runs.stop", { run: this.controller.id }).catch(ignoreRejection);
	}
}
