/**
 * The service's end of one window's connection: validates frames, applies rate limits and backpressure, and dispatches
 * calls generically. All input is untrusted.
 */

import { type CallName, callNames, calls, contractVersion } from "../../../contract/calls.ts";
import {
	invalidRequestError,
	type LabFrame,
	readWindowFrame,
	type Welcome,
	writeFrame,
} from "../../../contract/frames.ts";
import { labFrameBytesMax } from "../../../contract/limits.ts";
import type { Push, PushName } from "../../../contract/pushes.ts";
import { QuorateError, type SerialisedError } from "../../../shared/errors.ts";
import { areAnswersOff } from "../../catalog/answer-policy.ts";

/** The id of a learner with a name. Null stands for work without a name, which everybody sees. */
export type Owner = string | null;

const classOwnerPrefix = "class:";

/** Stands for an assignment's class as the owner of sessions. No learner's id has a colon. */
export const classOwnerOf = (assignment: string): string => classOwnerPrefix + assignment;

export const isClassOwner = (owner: Owner): boolean => owner?.startsWith(classOwnerPrefix) === true;

/** The transport to one window. */
export interface WindowPort {
	/** True for another computer, which gets no answers, no tools for teachers and none of the user's own lessons. */
	readonly isGuest?: boolean;
	send(frame: Uint8Array): void;
	/** Bytes sent but not yet consumed by the window. */
	backlogBytes(): number;
	/** Drops a misbehaving window. */
	close(reason: string): void;
	/** Called after the handshake, which proves that the window runs our page. */
	onGreeted?(): void;
}

export interface ConnectionDependencies {
	readonly port: WindowPort;
	welcome(): Omit<Welcome, "kind" | "contractVersion">;
	/** @param signal aborted when the window cancels the call or disconnects */
	handle(call: CallName, request: unknown, connection: Connection, signal: AbortSignal): Promise<unknown>;
	/** Called after the handshake; pushes are delivered from then on. */
	onGreeted(connection: Connection): void;
	/** Converts an error to the form sent to the window. */
	errorView(error: unknown): SerialisedError;
	nowMs(): number;
}

/** Maximum number of concurrent calls. */
const callsMax = 64;
/** Refill rate of the token bucket; `framesBurst` is its capacity. */
const framesPerSecond = 500;
const framesBurst = 1_000;
/** Consecutive invalid requests after which the connection is closed. */
const invalidRequestsMax = 100_000;
/** While the backlog exceeds this, status pushes are held back, and only the latest of each run is kept. */
const statusBacklogBytes = 1_048_576;
const backlogPollMs = 100;
/** The connection is closed if the backlog exceeds this. */
const backlogBytesMax = 268_435_456;

const knownCalls: ReadonlySet<string> = new Set(callNames);

export class Connection {
	/** Who is working in the window. */
	owner: Owner = null;
	/** Subscription count per run; a window may show one run twice. */
	readonly #subscriptionCounts = new Map<string, number>();
	readonly #dependencies: ConnectionDependencies;
	#isGreeted = false;
	#isClosed = false;
	#isAway = false;
	/** Calls in flight, with their ids. */
	readonly #pendingCalls = new Map<AbortController, number>();
	#tokens = framesBurst;
	#refilledAtMs: number;
	#invalidRequestCount = 0;
	/** By run id. They cannot be dropped, because a paused run does not repeat its status. */
	readonly #heldStatuses = new Map<string, Push<"status">>();
	#backlogTimer: NodeJS.Timeout | undefined;

	constructor(dependencies: ConnectionDependencies) {
		this.#dependencies = dependencies;
		this.#refilledAtMs = dependencies.nowMs();
	}

	get isGuest(): boolean {
		return this.#dependencies.port.isGuest === true;
	}

	/** Whether the window may get this owner's work. That of a class is for the windows that may mark. */
	canSee(owner: Owner): boolean {
		if (isClassOwner(owner)) return !this.isGuest && !areAnswersOff();
		return owner === null || owner === this.owner;
	}

	get isGreeted(): boolean {
		return this.#isGreeted;
	}

	/** The window cannot be reached, but may come back. */
	get isAway(): boolean {
		return this.#isAway;
	}

	setAway(isAway: boolean): void {
		if (isAway === this.#isAway) return;
		this.#isAway = isAway;
		this.#sendStatusesWhenDrained();
	}

	get pendingCallCount(): number {
		return this.#pendingCalls.size;
	}

	/** Ids of the runs that this window subscribes to. */
	get watched(): readonly string[] {
		return [...this.#subscriptionCounts.keys()];
	}

	watches(runId: string): boolean {
		return this.#subscriptionCounts.has(runId);
	}

	watch(runId: string): void {
		this.#subscriptionCounts.set(runId, (this.#subscriptionCounts.get(runId) ?? 0) + 1);
	}

	/** Undoes one `watch`. */
	unwatch(runId: string): void {
		const count = (this.#subscriptionCounts.get(runId) ?? 0) - 1;
		if (count > 0) this.#subscriptionCounts.set(runId, count);
		else this.#subscriptionCounts.delete(runId);
	}

	/** Marks the connection as closed and aborts its pending calls. */
	end(): void {
		this.#isClosed = true;
		clearTimeout(this.#backlogTimer);
		for (const call of this.#pendingCalls.keys()) call.abort();
	}

	/** Handles a raw frame. Never throws. */
	receive(bytes: Uint8Array): void {
		if (this.#isClosed) return;
		let id = 0;
		try {
			const frame = readWindowFrame(bytes);
			if (frame.kind === "hello") {
				this.#greet(frame.contractVersion);
				return;
			}
			if (frame.kind === "cancel") {
				this.#cancel(frame.id);
				return;
			}
			id = frame.id;
			if (!this.#isGreeted)
				throw new QuorateError("request-invalid", "The window sent a request before it was connected");
			this.#takeToken();
			this.#call(id, frame.call, frame.request);
		} catch (error) {
			this.#reject(id, error);
		}
	}

	push<Name extends PushName>(push: Name, content: Push<Name>): void {
		if (this.#isClosed || !this.#isGreeted) return;
		if (push === "status") {
			const status = content as Push<"status">;
			this.#heldStatuses.set(status.run.id, status);
			this.#sendStatusesWhenDrained();
			return;
		}
		if (this.#dependencies.port.backlogBytes() > backlogBytesMax) {
			this.#dependencies.port.close("the window takes nothing any more");
			return;
		}
		// A status includes its run's view, so it must not arrive after a newer one.
		if (push === "run" || push === "runClosed") this.#sendHeldStatuses();
		this.#send({ kind: "push", push, content });
	}

	#sendStatusesWhenDrained(): void {
		clearTimeout(this.#backlogTimer);
		if (this.#isAway) return;
		if (this.#dependencies.port.backlogBytes() <= statusBacklogBytes) this.#sendHeldStatuses();
		else this.#backlogTimer = setTimeout(() => this.#sendStatusesWhenDrained(), backlogPollMs).unref();
	}

	#sendHeldStatuses(): void {
		for (const content of this.#heldStatuses.values()) this.#send({ kind: "push", push: "status", content });
		this.#heldStatuses.clear();
	}

	#greet(version: number): void {
		if (version !== contractVersion) {
			throw new QuorateError(
				"version-differs",
				`The window has protocol version ${version}, but Quorate has version ${contractVersion}`,
				{
					advice: "Reload the window.",
				},
			);
		}
		this.#isGreeted = true;
		this.#send({ kind: "welcome", contractVersion, ...this.#dependencies.welcome() });
		this.#dependencies.onGreeted(this);
		this.#dependencies.port.onGreeted?.();
	}

	#takeToken(): void {
		const nowMs = this.#dependencies.nowMs();
		this.#tokens = Math.min(framesBurst, this.#tokens + ((nowMs - this.#refilledAtMs) / 1_000) * framesPerSecond);
		this.#refilledAtMs = nowMs;
		if (this.#tokens < 1 || this.#pendingCalls.size >= callsMax)
			throw new QuorateError("too-busy", "Too many requests at once", { advice: "Try again in a moment." });
		this.#tokens--;
	}

	#call(id: number, name: string, request: unknown): void {
		if (!knownCalls.has(name)) throw new QuorateError("request-invalid", "Unknown request");
		const call = name as CallName;
		const parsed = calls[call].request.safeParse(request);
		if (!parsed.success) throw invalidRequestError(parsed.error);
		const controller = new AbortController();
		this.#pendingCalls.set(controller, id);
		this.#dependencies
			.handle(call, parsed.data, this, controller.signal)
			.finally(() => this.#pendingCalls.delete(controller))
			.then(
				(reply) => this.#send({ kind: "reply", id, reply }),
				(error: unknown) => this.#reject(id, error),
			);
	}

	/** Not rate-limited: cancelling an unknown id does nothing, and each pending call has already used a token. */
	#cancel(id: number): void {
		for (const [controller, callId] of this.#pendingCalls) if (callId === id) controller.abort();
	}

	#reject(id: number, error: unknown): void {
		const view = this.#dependencies.errorView(error);
		this.#send({ kind: "refusal", id, error: view });
		this.#invalidRequestCount = view.code === "request-invalid" ? this.#invalidRequestCount + 1 : 0;
		if (this.#invalidRequestCount > invalidRequestsMax)
			this.#dependencies.port.close("nothing of this is the contract");
	}

	#send(frame: LabFrame): void {
		if (!this.#isClosed) this.#dependencies.port.send(this.#encode(frame));
	}

	/** A frame that is too large or cannot be encoded is replaced by an error for the caller. */
	#encode(frame: LabFrame): Uint8Array {
		const id = frame.kind === "reply" ? frame.id : 0;
		try {
			const bytes = writeFrame(frame);
			if (bytes.length <= labFrameBytesMax) return bytes;
			const error = new QuorateError("usage", "The result is too large to show", {
				advice: "Select a shorter period or fewer nodes.",
			});
			return writeFrame({ kind: "refusal", id, error: this.#dependencies.errorView(error) });
		} catch (error) {
			return writeFrame({ kind: "refusal", id, error: this.#dependencies.errorView(error) });
		}
	}
}
