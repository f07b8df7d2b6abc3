/** WebSocket transport: accepts sockets, with size limits, and gives each to the link of its page. */
import { randomUUID } from "node:crypto";
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { type WebSocket, WebSocketServer } from "ws";
import { windowFrameBytesMax } from "../../contract/limits.ts";
import { closeCodes, heartbeatIntervalMs, streamParameters } from "../../contract/resumable-stream.ts";
import type { LabService } from "../lab-service/lab-service.ts";
import { isFromThisComputer } from "./listen-address.ts";
import { PageLink } from "./page-link.ts";

const socketsMax = 32;
/** Beyond this, the oldest link without a socket ends. */
const linksMax = 2 * socketsMax;

export class Sockets {
	readonly #server = new WebSocketServer({
		noServer: true,
		maxPayload: windowFrameBytesMax,
		perMessageDeflate: false,
		clientTracking: true,
	});
	readonly #service: LabService;
	readonly #withAnswers: boolean;
	/** By the id of their stream, oldest first. */
	readonly #links = new Map<string, PageLink>();
	readonly #timer: NodeJS.Timeout;
	#onCount: (count: number) => void = () => {};

	constructor(service: LabService, { withAnswers }: { readonly withAnswers: boolean }) {
		this.#withAnswers = withAnswers;
		this.#service = service;
		this.#timer = setInterval(() => {
			for (const link of this.#links.values()) link.beat();
		}, heartbeatIntervalMs);
		this.#timer.unref();
	}

	get isFull(): boolean {
		return this.#server.clients.size >= socketsMax;
	}

	/** Reports the number of sockets whenever one opens or closes. Replaces an earlier listener. */
	watchCount(listener: (count: number) => void): void {
		this.#onCount = listener;
	}

	/** The caller must have authenticated the request, and checked its URL. */
	accept(request: IncomingMessage, socket: Duplex, head: Buffer): void {
		const isGuest = !this.#withAnswers && !isFromThisComputer(request.socket);
		const { searchParams } = new URL(request.url ?? "", "http://host");
		this.#server.handleUpgrade(request, socket, head, (ws) => this.#serve(ws, searchParams, { isGuest }));
	}

	close(): void {
		clearInterval(this.#timer);
		// Without a close code, so that the pages keep their screens, from which the users may want to copy.
		for (const ws of this.#server.clients) ws.terminate();
		for (const link of this.#links.values()) link.end(closeCodes.goingAway);
		this.#server.close();
	}

	#serve(ws: WebSocket, query: URLSearchParams, { isGuest }: { readonly isGuest: boolean }): void {
		ws.on("error", () => ws.terminate());
		ws.on("close", () => this.#onCount(this.#server.clients.size));
		this.#onCount(this.#server.clients.size);
		const id = query.get(streamParameters.id);
		const received = query.get(streamParameters.received);
		const known = id === null ? undefined : this.#links.get(id);
		const link = known ?? (received === null ? this.#addLink(id, { isGuest }) : undefined);
		if (link?.isGuest === isGuest) link.attach(ws, received ?? "0");
		else ws.close(closeCodes.streamUnknown);
	}

	#addLink(streamId: string | null, { isGuest }: { readonly isGuest: boolean }): PageLink {
		if (this.#links.size >= linksMax)
			this.#links
				.values()
				.find(({ hasSocket }) => !hasSocket)
				?.end(closeCodes.streamUnknown);
		const id = streamId ?? randomUUID();
		const onEnd = (): void => void this.#links.delete(id);
		const link = new PageLink({ service: this.#service, isGuest, isResumable: streamId !== null, onEnd });
		this.#links.set(id, link);
		return link;
	}
}
