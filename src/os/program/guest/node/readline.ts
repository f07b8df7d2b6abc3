/** `node:readline` and `node:readline/promises`, for stdin. */
import { SandboxRefusal } from "../errors.ts";
import { EventEmitter, iterateEvents } from "./events.ts";
import { stdin, textEvent } from "./streams.ts";

class Interface extends EventEmitter {
	/** Answers to `question` come before `line` events. */
	readonly #questions: ((line: string) => void)[] = [];
	#lines: AsyncIterableIterator<unknown> | null = null;

	readonly #onText = (text: string): void => {
		const line = text.slice(0, -1);
		const question = this.#questions.shift();
		if (question === undefined) this.emit("line", line);
		else question(line);
	};

	constructor() {
		super();
		stdin.on(textEvent, this.#onText).resume();
	}

	question(_prompt: string, callback?: (line: string) => void): Promise<string> | undefined {
		if (typeof callback !== "function") return new Promise((resolve) => this.#questions.push(resolve));
		this.#questions.push(callback);
		return undefined;
	}

	close(): void {
		stdin.off(textEvent, this.#onText);
		this.emit("close");
	}

	pause(): this {
		stdin.pause();
		return this;
	}

	resume(): this {
		stdin.resume();
		return this;
	}

	// Without a terminal, a prompt has no use.
	prompt(): void {}

	setPrompt(): void {}

	[Symbol.asyncIterator](): AsyncIterableIterator<unknown> {
		this.#lines ??= iterateEvents(this, "line", ([line]) => line);
		return this.#lines;
	}
}

function createInterface(options?: { readonly input?: unknown }): Interface {
	if (options !== stdin && options?.input !== stdin)
		throw new SandboxRefusal("readline can read only process.stdin in the sandbox");
	return new Interface();
}

export const readlineModule = { createInterface, Interface, promises: { createInterface, Interface } };
