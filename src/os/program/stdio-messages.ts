/** Plays Maelstrom's part towards a program that uses stdin and stdout: `init` first, then one message on each line. */
import type { GuestPort, Incoming } from "./guest-port.ts";
import type { StartInfo } from "./protocol.ts";
import {
	type Endpoint,
	findInitReplyProblem,
	initBody,
	initLine,
	initSender,
	latestProtocolVersion,
	parseStdoutLine,
	passesDuringInit,
	stdinLine,
} from "./stdio-protocol.ts";

export class StdioMessages {
	readonly #guest: GuestPort;
	readonly #endpoint: Endpoint;
	#isInitialised = false;

	constructor(guest: GuestPort, { id, nodes, addresses }: StartInfo, isLatest: boolean) {
		const version = isLatest ? latestProtocolVersion : 1;
		this.#guest = guest;
		this.#endpoint = { name: id, servers: nodes, addresses, version };
	}

	get isInitialised(): boolean {
		return this.#isInitialised;
	}

	sendInit(): void {
		const message = { from: initSender, type: "init", json: JSON.stringify(initBody(this.#endpoint)) };
		this.#guest.step(["stdin", initLine(this.#endpoint)], { message, isTimer: false });
	}

	passesDuringInit(message: Incoming): boolean {
		return passesDuringInit(this.#endpoint, message);
	}

	receive(message: Incoming): void {
		this.#guest.step(["stdin", stdinLine(this.#endpoint, message)], message.cause);
	}

	write(line: string, stack: string): void {
		if (line.trim() === "") return;
		const message = parseStdoutLine(line, this.#endpoint);
		if ("problem" in message) this.#guest.fail({ message: message.problem, stack });
		const { src, dest, body } = message;
		if (dest === initSender && !this.#isInitialised) {
			const problem = findInitReplyProblem(body);
			if (problem !== null) this.#guest.fail({ message: problem });
			this.#isInitialised = true;
		}
		// Maelstrom's client that sent `init` reads nothing more.
		else if (dest !== initSender || this.#endpoint.addresses.includes(dest)) this.#guest.send(dest, body, src);
	}
}
