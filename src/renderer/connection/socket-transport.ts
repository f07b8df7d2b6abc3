/**
 * The transport of a page that the web host serves. It replaces a socket that fails, and resumes the stream of frames
 * (`resumable-stream.ts`), so its callers notice only a delay.
 */
import type { ByteTransport, Reachability } from "../../contract/client.ts";
import {
	closeCodes,
	heartbeatIntervalMs,
	isFinalClose,
	ResumableStream,
	streamParameters,
} from "../../contract/resumable-stream.ts";
import { strings } from "../strings.ts";

/** The waits before the first attempts. When all of these have failed, the host counts as unreachable. */
const retryDelaysMs = [0, 250, 750, 2_000];
const laterRetryDelayMs = 3_000;
/** A socket that misses this many heartbeats is replaced. Counted, because a page that stalls misses none. */
const silentBeatsMax = 6;
/** The calls that have piled up must stay within the lab service's limits on their rate and number. */
const catchUp = { frames: 16, intervalMs: 50 } as const;

export class SocketTransport implements ByteTransport {
	readonly #url: URL;
	readonly #openSocket: (url: string) => WebSocket;
	readonly #stream = new ResumableStream();
	readonly #heartbeat = setInterval(() => this.#beat(), heartbeatIntervalMs);
	#socket: WebSocket | null = null;
	/** `opening` lasts until the host has said how many frames it has. */
	#phase: "opening" | "catchingUp" | "open" = "opening";
	#hasBeenOpen = false;
	#failedAttempts = 0;
	#silentBeats = 0;
	/** For the next attempt, or the next frames to catch up on. */
	#timer: ReturnType<typeof setTimeout> | undefined;
	#frameListener: (frame: Uint8Array) => void = () => {};
	#closeListener: (reason: string) => void = () => {};
	#reachabilityListener: (reachability: Reachability) => void = () => {};

	/** @param url of the host's socket. A cookie authenticates it. */
	constructor(url: URL, openSocket = (address: string): WebSocket => new WebSocket(address)) {
		this.#url = new URL(url);
		this.#url.searchParams.set(streamParameters.id, crypto.getRandomValues(new BigUint64Array(2)).join("-"));
		this.#openSocket = openSocket;
		this.#connect();
	}

	send(frame: Uint8Array): void {
		this.#stream.enqueue(frame);
		if (this.#phase === "open") this.#sendFrames();
	}

	onFrame(listener: (frame: Uint8Array) => void): void {
		this.#frameListener = listener;
	}

	onClose(listener: (reason: string) => void): void {
		this.#closeListener = listener;
	}

	onReachability(listener: (reachability: Reachability) => void): void {
		this.#reachabilityListener = listener;
	}

	close(): void {
		clearInterval(this.#heartbeat);
		this.#dropSocket(closeCodes.normal);
	}

	#connect(): void {
		if (this.#hasBeenOpen) this.#url.searchParams.set(streamParameters.received, String(this.#stream.receivedCount));
		const socket = this.#openSocket(this.#url.href);
		this.#socket = socket;
		this.#silentBeats = 0;
		socket.binaryType = "arraybuffer";
		socket.addEventListener("message", ({ data }) => {
			if (this.#socket !== socket) return;
			this.#silentBeats = 0;
			if (typeof data === "string") this.#onAcknowledgement(data);
			else this.#onFrame(new Uint8Array(data));
		});
		socket.addEventListener("close", ({ code, reason }) => {
			if (this.#socket !== socket) return;
			if (!isFinalClose(code)) this.#retry();
			else if (code === closeCodes.streamUnknown) this.#end(strings.app.connectionExpired);
			else this.#end(reason === "" ? strings.app.connectionEnded : reason);
		});
	}

	#onFrame(frame: Uint8Array): void {
		if (this.#stream.countReceived(frame)) this.#socket?.send(this.#stream.takeAcknowledgement());
		this.#frameListener(frame);
	}

	#onAcknowledgement(count: string): void {
		if (this.#phase !== "opening") {
			this.#stream.onAcknowledgement(count);
			this.#socket?.send(this.#stream.takeAcknowledgement());
		} else if (this.#stream.resume(count)) {
			this.#hasBeenOpen = true;
			this.#failedAttempts = 0;
			this.#catchUp();
			this.#reachabilityListener("connected");
		} else this.#end(strings.app.connectionExpired);
	}

	#catchUp(): void {
		this.#phase = this.#sendFrames(catchUp.frames) < catchUp.frames ? "open" : "catchingUp";
		if (this.#phase === "catchingUp") this.#timer = setTimeout(() => this.#catchUp(), catchUp.intervalMs);
	}

	/** @returns how many were sent */
	#sendFrames(countMax?: number): number {
		const frames = this.#stream.takeUnsent(countMax);
		for (const frame of frames) this.#socket?.send(frame as Uint8Array<ArrayBuffer>);
		return frames.length;
	}

	#beat(): void {
		if (this.#socket === null || ++this.#silentBeats <= silentBeatsMax) return;
		// A host that accepts the connection but is slow to answer is busy, not gone.
		this.#failedAttempts = Math.max(0, this.#failedAttempts - 1);
		this.#retry();
	}

	#retry(): void {
		this.#dropSocket();
		const delayMs = retryDelaysMs[this.#failedAttempts++];
		if (delayMs === undefined && !this.#hasBeenOpen) {
			this.#end(strings.app.connectionEnded);
			return;
		}
		this.#timer = setTimeout(() => this.#connect(), delayMs ?? laterRetryDelayMs);
		this.#reachabilityListener(delayMs === undefined ? "unreachable" : "reconnecting");
	}

	/** @param code none tells the host that the page will be back */
	#dropSocket(code?: number): void {
		clearTimeout(this.#timer);
		const socket = this.#socket;
		this.#socket = null;
		this.#phase = "opening";
		socket?.close(code);
	}

	#end(reason: string): void {
		this.close();
		this.#closeListener(reason);
	}
}
