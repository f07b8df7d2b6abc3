/**
 * The window's client for the lab service: calls are promises, pushes are callbacks, and messages are validated
 * against their schemas. The transport is injected. Pure.
 */
import { deserialiseError, QuorateError } from "../shared/errors.ts";
import { type CallName, type CallReply, type CallRequest, calls, contractVersion } from "./calls.ts";
import {
	describeZodError,
	invalidRequestError,
	type LabFrame,
	readLabFrame,
	type Welcome,
	writeFrame,
} from "./frames.ts";
import { windowFrameBytesMax } from "./limits.ts";
import { type Push, type PushName, pushes } from "./pushes.ts";

/** While the lab service is not `connected`, calls wait. `unreachable`: several attempts to reconnect have failed. */
export type Reachability = "connected" | "reconnecting" | "unreachable";

/** Transport between window and lab service. Frames arrive complete and in order. */
export interface ByteTransport {
	send(frame: Uint8Array): void;
	onFrame(listener: (frame: Uint8Array) => void): void;
	/** The listener is called once, when the connection has closed. */
	onClose(listener: (reason: string) => void): void;
	/** Only for a transport that can be interrupted. Replaces an earlier listener. */
	onReachability?(listener: (reachability: Reachability) => void): void;
	close(): void;
}

/** The subset of AbortSignal that the client uses; `shared` is compiled without DOM and Node types. */
export interface CallSignal {
	readonly aborted: boolean;
	addEventListener(type: "abort", listener: () => void): void;
	removeEventListener(type: "abort", listener: () => void): void;
}

interface PendingCall {
	readonly call: CallName;
	resolve(reply: never): void;
	reject(error: QuorateError): void;
}

type Listener = (content: never) => void;

export interface LabClientOptions {
	/**
	 * Skips the validation of `status` pushes, which costs more than decoding them, 20 times a second. They come from a
	 * live kernel, never from a file.
	 */
	readonly trustsStatus?: boolean;
}

export class LabClient {
	/** Resolves when the lab service has answered the handshake; calls wait until then. */
	readonly welcome: Promise<Welcome>;
	readonly #transport: ByteTransport;
	readonly #trustsStatus: boolean;
	readonly #pending = new Map<number, PendingCall>();
	readonly #listeners = new Map<PushName, Set<Listener>>();
	readonly #closeListeners = new Set<(error: QuorateError) => void>();
	#welcomeResolvers: { resolve(welcome: Welcome): void; reject(error: QuorateError): void } = {
		resolve: () => {},
		reject: () => {},
	};
	#lastCallId = 0;
	#closeError: QuorateError | null = null;

	constructor(transport: ByteTransport, { trustsStatus = false }: LabClientOptions = {}) {
		this.#trustsStatus = trustsStatus;
		this.#transport = transport;
		this.welcome = new Promise((resolve, reject) => {
			this.#welcomeResolvers = { resolve, reject };
		});
		this.welcome.catch(() => {}); // avoids an unhandled rejection; awaiting callers still see the error
		transport.onFrame((frame) => this.#handleFrame(frame));
		transport.onClose((reason) => this.#close(new QuorateError("cancelled", reason)));
		transport.send(writeFrame({ kind: "hello", contractVersion }));
	}

	/**
	 * @param signal aborting rejects the promise immediately and sends a cancel frame
	 * @throws QuorateError from the lab service; `request-invalid` if the request fails validation; `cancelled` on abort
	 * or when the connection closes
	 */
	async call<Name extends CallName>(
		name: Name,
		request: CallRequest<Name>,
		{ signal }: { readonly signal?: CallSignal } = {},
	): Promise<CallReply<Name>> {
		if (this.#closeError !== null) throw this.#closeError;
		if (signal?.aborted === true) throw cancelledError(name);
		const parsed = calls[name].request.safeParse(request);
		if (!parsed.success) throw invalidRequestError(parsed.error);
		const id = ++this.#lastCallId;
		const frame = writeFrame({ kind: "call", id, call: name, request });
		// The host would end the connection.
		if (frame.length > windowFrameBytesMax)
			throw new QuorateError("request-invalid", "This is too large for Quorate", { advice: "Make it smaller." });
		const onAbort = (): void => this.#cancel(id);
		signal?.addEventListener("abort", onAbort);
		try {
			return await new Promise((resolve, reject) => {
				this.#pending.set(id, { call: name, resolve: resolve as PendingCall["resolve"], reject });
				this.#transport.send(frame);
			});
		} finally {
			signal?.removeEventListener("abort", onAbort);
		}
	}

	/** @returns a function that unsubscribes */
	on<Name extends PushName>(name: Name, listener: (content: Push<Name>) => void): () => void {
		const listeners = this.#listeners.get(name) ?? new Set();
		this.#listeners.set(name, listeners);
		listeners.add(listener as Listener);
		return () => listeners.delete(listener as Listener);
	}

	/** Calls the listener when the connection closes, or immediately if it already has. */
	onClose(listener: (error: QuorateError) => void): () => void {
		if (this.#closeError !== null) listener(this.#closeError);
		else this.#closeListeners.add(listener);
		return () => this.#closeListeners.delete(listener);
	}

	/** Replaces an earlier listener. */
	onReachability(listener: (reachability: Reachability) => void): void {
		this.#transport.onReachability?.(listener);
	}

	close(): void {
		this.#transport.close();
		this.#close(new QuorateError("cancelled", "The window closed the connection"));
	}

	#handleFrame(bytes: Uint8Array): void {
		if (this.#closeError !== null) return;
		let frame: LabFrame;
		try {
			frame = readLabFrame(bytes);
		} catch (error) {
			this.#transport.close();
			this.#close(error instanceof QuorateError ? error : new QuorateError("internal", "Unreadable data from Quorate"));
			return;
		}
		switch (frame.kind) {
			case "welcome":
				this.#welcomeResolvers.resolve(frame);
				return;
			case "reply":
				this.#handleReply(frame.id, frame.reply);
				return;
			case "refusal":
				this.#handleRejection(frame.id, deserialiseError(frame.error, { isLogged: true }));
				return;
			case "push":
				this.#handlePush(frame.push, frame.content);
				return;
		}
	}

	#cancel(id: number): void {
		const pending = this.#pending.get(id);
		if (pending === undefined) return;
		this.#pending.delete(id);
		this.#transport.send(writeFrame({ kind: "cancel", id }));
		pending.reject(cancelledError(pending.call));
	}

	#handleReply(id: number, reply: unknown): void {
		const pending = this.#pending.get(id);
		if (pending === undefined) return;
		this.#pending.delete(id);
		const parsed = calls[pending.call].reply.safeParse(reply);
		if (parsed.success) pending.resolve(parsed.data as never);
		else
			pending.reject(
				new QuorateError("internal", `Unreadable answer to ${pending.call}: ${describeZodError(parsed.error)}`),
			);
	}

	#handleRejection(id: number, error: QuorateError): void {
		if (id === 0) {
			this.#welcomeResolvers.reject(error);
			return;
		}
		this.#pending.get(id)?.reject(error);
		this.#pending.delete(id);
	}

	#handlePush(name: string, content: unknown): void {
		if (!Object.hasOwn(pushes, name)) return; // from a newer lab service
		const listeners = this.#listeners.get(name as PushName);
		if (listeners === undefined || listeners.size === 0) return;
		const isTrusted = name === "status" && this.#trustsStatus;
		const parsed = isTrusted ? { success: true, data: content } : pushes[name as PushName].safeParse(content);
		if (!parsed.success) return; // a later push will replace it
		for (const listener of listeners) listener(parsed.data as never);
	}

	#close(error: QuorateError): void {
		if (this.#closeError !== null) return;
		this.#closeError = error;
		this.#welcomeResolvers.reject(error);
		for (const pending of this.#pending.values()) pending.reject(error);
		this.#pending.clear();
		for (const listener of this.#closeListeners) listener(error);
	}
}

function cancelledError(call: CallName): QuorateError {
	return new QuorateError("cancelled", `${call} was cancelled`);
}
