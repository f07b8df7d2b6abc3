/** A TCP relay to a test's own web host, which loses data and breaks connections as a bad network does. */
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";

type Direction = "requests" | "replies";

interface Relayed {
	readonly sockets: readonly Socket[];
	loss: Direction | "both" | null;
}

export class FlakyRelay {
	/** Refuses new connections. */
	isDown = false;
	readonly #server: Server;
	readonly #connections = new Set<Relayed>();
	#onLoss = (): void => {};

	private constructor(target: URL) {
		this.#server = createServer((page) => (this.isDown ? page.destroy() : this.#relay(page, target)));
	}

	static async open(target: URL): Promise<FlakyRelay> {
		const relay = new FlakyRelay(target);
		await once(relay.#server.listen(0, "127.0.0.1"), "listening");
		return relay;
	}

	get host(): string {
		return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
	}

	/** The open connections drop their data from now on. Resolves when some has been lost. */
	lose(loss: Direction | "both"): Promise<void> {
		for (const connection of this.#connections) connection.loss = loss;
		return new Promise((resolve) => {
			this.#onLoss = resolve;
		});
	}

	/** Breaks the open connections. */
	cut(): void {
		for (const { sockets } of this.#connections) for (const socket of sockets) socket.destroy();
		this.#connections.clear();
	}

	async close(): Promise<void> {
		this.cut();
		await once(this.#server.close(), "close");
	}

	#relay(page: Socket, target: URL): void {
		const host = connect(Number(target.port), target.hostname);
		const connection: Relayed = { sockets: [page, host], loss: null };
		this.#connections.add(connection);
		for (const [from, to, direction] of [
			[page, host, "requests"],
			[host, page, "replies"],
		] as const) {
			from.setNoDelay();
			from.on("data", (data) =>
				[direction, "both"].includes(connection.loss ?? "") ? this.#onLoss() : to.write(data),
			);
			from.on("error", () => to.destroy());
			from.on("close", () => to.end());
		}
	}
}
