/** `process.stdin`, `stdout` and `stderr`. Stdin never ends, and each chunk is one line. */
import { emit } from "../host.ts";
import { stderr as stderrLines, stdout as stdoutLines } from "../output.ts";
import { state } from "../state.ts";
import { chunkToText, toBuffer } from "./buffer.ts";
import { EventEmitter, iterateEvents } from "./events.ts";
import { nextTick } from "./next-tick.ts";

/** Like `data`, but always with a string, which saves `readline` two conversions. */
export const textEvent = Symbol("text");

class Stdin extends EventEmitter {
	readonly fd = 0;
	readonly readable = true;
	#hasEncoding = false;
	#isPaused = false;
	#unread: string[] = [];

	protected override onListenerAdded(name: string | symbol): void {
		if (name !== "data" && name !== "readable" && name !== textEvent) return;
		if (state.mode === null) {
			state.mode = "stdio";
			emit(["mode", "stdio"]);
		}
		if (this.#unread.length > 0) nextTick(() => this.#flow());
	}

	push(text: string): void {
		this.#unread.push(text);
		this.emit("readable");
		this.#flow();
	}

	#flow(): void {
		while (!this.#isPaused && this.#unread.length > 0) {
			const hasDataListener = this.listenerCount("data") > 0;
			if (!hasDataListener && this.listenerCount(textEvent) === 0) return;
			const text = this.#unread.shift() as string;
			this.emit(textEvent, text);
			if (hasDataListener) this.emit("data", this.#toChunk(text));
		}
	}

	#toChunk(text: string): unknown {
		return this.#hasEncoding ? text : toBuffer(text);
	}

	read(): unknown {
		return this.#unread.length === 0 ? null : this.#toChunk(this.#unread.splice(0).join(""));
	}

	setEncoding(): this {
		this.#hasEncoding = true;
		return this;
	}

	pause(): this {
		this.#isPaused = true;
		return this;
	}

	resume(): this {
		this.#isPaused = false;
		nextTick(() => this.#flow());
		return this;
	}

	[Symbol.asyncIterator](): AsyncIterableIterator<unknown> {
		return iterateEvents(this, "data", ([chunk]) => chunk);
	}
}

class Output extends EventEmitter {
	readonly fd: number;
	readonly writable = true;

	constructor(fd: 1 | 2) {
		super();
		this.fd = fd;
	}

	write(chunk: unknown, ...rest: unknown[]): boolean {
		(this.fd === 1 ? stdoutLines : stderrLines).write(chunkToText(chunk));
		const callback = rest.at(-1);
		if (typeof callback === "function") nextTick(callback);
		return true;
	}

	setEncoding(): this {
		return this;
	}

	setDefaultEncoding(): this {
		return this;
	}

	cork(): void {}

	uncork(): void {}
}

export const stdin = new Stdin();
export const stdout = new Output(1);
export const stderr = new Output(2);
