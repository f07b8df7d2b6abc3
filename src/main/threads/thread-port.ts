/** A thread's end of the channel to its owner. Code that takes it as an argument can also run in the one-file page. */
import { parentPort } from "node:worker_threads";
import { required } from "../../shared/errors.ts";

export interface ThreadPort {
	postMessage(message: unknown): void;
	/** After `close`, a thread that shares its worker with others must end its work and close its files. */
	on(event: "close", listener: () => void): void;
	on<Message>(event: "message", listener: (message: Message) => void): void;
	close(): void;
}

export const ownPort = (): ThreadPort => required<ThreadPort>(parentPort, "the port of a worker thread");
