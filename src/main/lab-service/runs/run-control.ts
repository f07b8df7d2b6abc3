/**
 * Playback control of a live run. Composes actions such as "step to the next message" from the cluster thread's
 * primitive requests, and tolerates late pause notifications.
 */
import type { CallRequest } from "../../../contract/calls.ts";
import type { EventKind } from "../../../shared/events/event-schema.ts";
import type { Breakpoint, Speed, ToCluster } from "../../simulation/cluster-protocol.ts";

type Request = Extract<
	ToCluster,
	{ readonly kind: "pause" | "resume" | "step" | "speed" | "share" | "runUntil" | "pauseWhen" }
>;

export interface RunControlDependencies {
	send(request: Request): void;
	virtualUs(): number;
	/** The speed selected by the user. */
	readonly speed: Speed;
}

export class RunControl {
	readonly #dependencies: RunControlDependencies;
	#speed: Speed;
	#shareRatio = 1;
	/** True while a step overrides the user's speed with "max". */
	#isSpeedOverridden = false;
	#hasBreakpoint = false;
	/** Sequence number of the latest request, to recognise late pauses caused by earlier ones. */
	#sequence = 0;

	constructor(dependencies: RunControlDependencies) {
		this.#dependencies = dependencies;
		this.#speed = dependencies.speed;
	}

	get speed(): Speed {
		return this.#speed;
	}

	play(): void {
		this.#clearOverrides();
		this.#sendControl("resume");
	}

	pause(): void {
		this.#clearOverrides();
		this.#sendControl("pause");
	}

	stepEvent(): void {
		this.#clearOverrides();
		this.#sendControl("step");
	}

	/** Runs at full speed until a message is delivered. */
	stepMessage(): void {
		this.#setBreakpoint({ kind: "event", event: "messageDelivered", afterUs: this.#dependencies.virtualUs() - 1 });
		this.#overrideSpeed();
		this.#sendControl("resume");
	}

	setSpeed(speed: Speed): void {
		this.#speed = speed;
		if (!this.#isSpeedOverridden) this.#dependencies.send({ kind: "speed", speed });
	}

	/** Fraction of wall time that the run may use; see `RunShareOptions`. */
	setShare(ratio: number): void {
		if (ratio === this.#shareRatio) return;
		this.#shareRatio = ratio;
		this.#dependencies.send({ kind: "share", ratio });
	}

	runUntil({ untilUs, waitFor, isFullSpeed }: Omit<CallRequest<"runs.runUntil">, "runId">): void {
		this.#clearOverrides();
		if (waitFor !== null) this.#setBreakpoint(toBreakpoint(waitFor, this.#dependencies.virtualUs()));
		if (untilUs === null) this.#sendControl("resume");
		else this.#dependencies.send({ kind: "runUntil", untilUs, sequence: ++this.#sequence });
		// After the new goal, which a running run could otherwise overshoot.
		if (isFullSpeed === true) this.#overrideSpeed();
	}

	toEnd(): void {
		this.#clearOverrides();
		this.#overrideSpeed();
		this.#sendControl("resume");
	}

	/** @param sequence number of the request that led to the pause; 0 from a thread restarted by the watchdog */
	onPaused(sequence: number): void {
		// Ignore a late pause: a newer request has its own overrides.
		if (sequence === this.#sequence || sequence === 0) this.#clearOverrides();
	}

	#sendControl(kind: "resume" | "pause" | "step"): void {
		this.#dependencies.send({ kind, sequence: ++this.#sequence });
	}

	#overrideSpeed(): void {
		this.#isSpeedOverridden = true;
		this.#dependencies.send({ kind: "speed", speed: "max" });
	}

	#setBreakpoint(predicate: Breakpoint): void {
		this.#hasBreakpoint = true;
		this.#dependencies.send({ kind: "pauseWhen", predicate });
	}

	/** Removes the temporary breakpoint and restores the user's speed. */
	#clearOverrides(): void {
		if (this.#hasBreakpoint) this.#dependencies.send({ kind: "pauseWhen", predicate: null });
		if (this.#isSpeedOverridden) this.#dependencies.send({ kind: "speed", speed: this.#speed });
		this.#hasBreakpoint = false;
		this.#isSpeedOverridden = false;
	}
}

function toBreakpoint(waitFor: NonNullable<CallRequest<"runs.runUntil">["waitFor"]>, nowUs: number): Breakpoint {
	if (waitFor.kind === "checkFails") return { kind: "checkFails" };
	if (waitFor.kind === "leader") return { kind: "leader", afterUs: nowUs - 1 };
	return {
		kind: "event",
		event: waitFor.event as EventKind,
		...(waitFor.node === null ? {} : { node: waitFor.node }),
		afterUs: nowUs - 1,
	};
}
