/**
 * One page's connection to the lab service, which outlives its sockets. So a page that comes back still has its learner,
 * runs, uploads and pending calls. See `resumable-stream.ts` for the protocol.
 */
import type { WebSocket } from "ws";
import { closeCodes, heartbeatIntervalMs, isFinalClose, ResumableStream } from "../../contract/resumable-stream.ts";
import type { Connection } from "../lab-service/connection/connection.ts";
import type { LabService } from "../lab-service/lab-service.ts";

/**
 * Limits on a page's silence. They count heartbeats instead of time, so that a stall of this process is not blamed on
 * the page.
 */
export const silentBeatsMax = {
	/** Its runs wait. */
	present: 2,
	/** Its socket is given up, and it must open another. */
	socket: 600_000 / heartbeatIntervalMs,
	/** It must reload. Long enough for a laptop that sleeps overnight. */
	link: 86_400_000 / heartbeatIntervalMs,
} as const;

export interface PageLinkOptions {
	readonly service: LabService;
	readonly isGuest: boolean;
	/** False for a client that names no stream. It gets no acknowledgements, and its connection ends with its socket. */
	readonly isResumable: boolean;
	onEnd(): void;
}

export class PageLink {
	readonly #options: PageLinkOptions;
	readonly #stream: ResumableStream | null;
	readonly #connection: Connection;
	#socket: WebSocket | null = null;
	#silentBeats = 0;

	constructor(options: PageLinkOptions) {
		this.#options = options;
		this.#stream = options.isResumable ? new ResumableStream() : null;
		this.#connection = options.service.connect({
			isGuest: options.isGuest,
			send: (frame) => this.#send(frame),
			backlogBytes: () => this.#stream?.backlogBytes ?? this.#socket?.bufferedAmount ?? 0,
			close: (reason) => this.end(closeCodes.policyViolation, reason),
		});
	}

	get isGuest(): boolean {
		return this.#options.isGuest;
	}

	get hasSocket(): boolean {
		return this.#socket !== null;
	}

	/** Replaces the current socket, whose failure the page may have noticed first. @param received the page's count */
	attach(socket: WebSocket, received: string): void {
		// Such as an attempt that the page has given up, and that arrives after a later one.
		if (this.#stream?.resume(received) === false) {
			socket.close(closeCodes.streamUnknown);
			return;
		}
		this.#dropSocket();
		this.#socket = socket;
		const whileCurrent =
			<Args extends unknown[]>(listener: (...args: Args) => void) =>
			(...args: Args): void => {
				if (this.#socket === socket) listener(...args);
			};
		socket.on(
			"message",
			whileCurrent((data: Buffer, isBinary: boolean) => this.#onMessage(data, isBinary)),
		);
		socket.on(
			"pong",
			whileCurrent(() => this.#onSignOfLife()),
		);
		// An oversized or malformed frame, which the page would only send again.
		socket.on(
			"error",
			whileCurrent(() => this.end(closeCodes.policyViolation, "Quorate could not read the window's request")),
		);
		socket.on(
			"close",
			whileCurrent((code: number) => (isFinalClose(code) ? this.end(closeCodes.normal) : this.#onSocketLost())),
		);
		this.#acknowledge();
		this.#flush();
		this.#onSignOfLife();
	}

	/** Call every `heartbeatIntervalMs`. */
	beat(): void {
		this.#silentBeats++;
		if (this.#silentBeats > silentBeatsMax.present) this.#connection.setAway(true);
		if (this.#silentBeats > silentBeatsMax.link) this.end(closeCodes.streamUnknown);
		else if (this.#silentBeats > silentBeatsMax.socket) this.#onSocketLost();
		this.#socket?.ping();
		this.#acknowledge();
	}

	end(code: number, reason = ""): void {
		this.#socket?.close(code, reason);
		this.#socket = null;
		this.#options.service.disconnect(this.#connection);
		this.#options.onEnd();
	}

	#onMessage(data: Buffer, isBinary: boolean): void {
		this.#onSignOfLife();
		if (isBinary) {
			if (this.#stream?.countReceived(data) === true) this.#acknowledge();
			this.#connection.receive(data);
		} else if (this.#stream?.onAcknowledgement(data.toString()) !== true)
			this.end(closeCodes.unsupportedData, "frames are binary");
	}

	#onSignOfLife(): void {
		this.#silentBeats = 0;
		this.#connection.setAway(false);
	}

	#onSocketLost(): void {
		this.#dropSocket();
		if (this.#stream === null) this.end(closeCodes.normal);
		else this.#connection.setAway(true);
	}

	#dropSocket(): void {
		this.#socket?.terminate();
		this.#socket = null;
	}

	#send(frame: Uint8Array): void {
		if (this.#stream === null) this.#socket?.send(frame);
		else this.#stream.enqueue(frame);
		this.#flush();
	}

	#flush(): void {
		if (this.#socket !== null) for (const frame of this.#stream?.takeUnsent() ?? []) this.#socket.send(frame);
	}

	#acknowledge(): void {
		if (this.#stream !== null) this.#socket?.send(this.#stream.takeAcknowledgement());
	}
}
