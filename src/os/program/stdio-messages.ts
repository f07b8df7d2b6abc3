/** Plays Maelstrom's part towards a program that uses stdin and stdout: `init` first, then one message on each line. */
import type { GuestPort, Incoming } from "./guest-port.ts";
import type { StartInfo } from "./protocol.ts";
import { findInitReplyProblem, initBody, initSender, parseStdoutLine } from "./stdio-protocol.ts";

export class StdioMessages {
	readonly #guest: GuestPort;
	readonly #info: StartInfo;
	#isInitialised = false;

	constructor(guest: GuestPort, info: StartInfo) {
		this.#guest = guest;
		this.#info = info;
	}

	get isInitialised(): boolean {
		return this.#isInitialised;
	}

	sendInit(): void {
		const body = initBody(this.#info.id, this.#info.nodes);
		this.receive({
			from: initSender,
			body,
			cause: { message: { from: initSender, type: body.type, json: JSON.stringify(body) }, isTimer: false },
		});
	}

	receive({ from, src = from, body, cause }: Incoming): void {
		this.#guest.step(["stdin", JSON.stringify({ src, dest: this.#info.id, body })], cause);
	}

	write(line: string, stack: string): void {
		if (line.trim() === "") return;
		const message = parseStdoutLine(line, this.#info.id, this.#info.addresses);
		if ("problem" in message) this.#guest.fail({ message: message.problem, stack });
		const { src, dest, body } = message;
		if (dest === initSender && !this.#isInitialised) {
			const problem = findInitReplyProblem(body);
			if (problem !== null) this.#guest.fail({ message: problem });
			this.#isInitialised = true;
		}
		// In Maelstrom, the client that sent `init` stays a valid address.
		else if (dest !== initSender || this.#info.addresses.includes(dest)) this.#guest.send(dest, body, src);
	}
}
