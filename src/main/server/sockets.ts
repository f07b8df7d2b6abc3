/** WebSocket transport: one connection per browser window, with size limits and keep-alive pings. */
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { type WebSocket, WebSocketServer } from "ws";
import { windowFrameBytesMax } from "../../application/contract/limits.ts";
import type { LabService } from "../lab-service/lab-service.ts";
import { isFromThisComputer } from "./listen-address.ts";

const socketsMax = 32;
const pingIntervalMs = 30_000;
/** RFC 6455 close codes. */
const policyViolation = 1008;
const unsupportedData = 1003;

export class Sockets {
	readonly #server = new WebSocketServer({
		noServer: true,
		maxPayload: windowFrameBytesMax,
		perMessageDeflate: false,
		clientTracking: true,
	});
	readonly #service: LabService;
	readonly #withAnswers: boolean;
	readonly #awaitingPong = new Set<WebSocket>();
	readonly #timer: NodeJS.Timeout;
	#onCount: (count: number) => void = () => {};

	constructor(service: LabService, { withAnswers }: { readonly withAnswers: boolean }) {
		this.#withAnswers = withAnswers;
		this.#service = service;
		this.#timer = setInterval(() => this.#pingAll(), pingIntervalMs);
		this.#timer.unref();
	}

	get isFull(): boolean {
		return this.#server.clients.size >= socketsMax;
	}

	/** Reports the number of sockets whenever one opens or closes. Replaces an earlier listener. */
	watchCount(listener: (count: number) => void): void {
		this.#onCount = listener;
	}

	/** The caller must have authenticated the request. */
	accept(request: IncomingMessage, socket: Duplex, head: Buffer): void {
		const isGuest = !this.#withAnswers && !isFromThisComputer(request.socket);
		this.#server.handleUpgrade(request, socket, head, (ws) => this.#serve(ws, { isGuest }));
	}

	close(): void {
		clearInterval(this.#timer);
		for (const ws of this.#server.clients) ws.terminate();
		this.#server.close();
	}

	#serve(ws: WebSocket, { isGuest }: { readonly isGuest: boolean }): void {
		const connection = this.#service.connect({
			isGuest,
			send: (frame) => ws.send(frame),
			backlogBytes: () => ws.bufferedAmount,
			close: (reason) => ws.close(policyViolation, reason),
		});
		ws.on("message", (data: Buffer, isBinary: boolean) => {
			if (isBinary) connection.receive(data);
			else ws.close(unsupportedData, "frames are binary");
		});
		ws.on("pong", () => this.#awaitingPong.delete(ws));
		ws.on("error", () => ws.terminate()); // oversized or malformed frame; the window must reconnect
		ws.on("close", () => {
			this.#awaitingPong.delete(ws);
			this.#service.disconnect(connection);
			this.#onCount(this.#server.clients.size);
		});
		this.#onCount(this.#server.clients.size);
	}

	/** Terminates sockets that did not answer the previous ping, and pings the rest. */
	#pingAll(): void {
		for (const ws of this.#server.clients) {
			if (this.#awaitingPong.has(ws)) ws.terminate();
			else {
				this.#awaitingPong.add(ws);
				ws.ping();
			}
		}
	}
}
