/** What one line or one process in the background has written to the terminal. It keeps the end, where a prompt or a traceback is. */
import type { NodeContext } from "../../../core/node-api.ts";
import { decodeUtf8, joinBytes } from "../../common/utf8.ts";
import { answerLengthMax, cutAdvice } from "./answer.ts";

export const screenTimer = "shell.screen";

/** Each update repeats the whole text in the log. */
const updateUs = 200_000;
/** Enough for one more character than is shown. */
const keptBytesMax = 4 * (answerLengthMax + 2);
const remark = `[Earlier output is cut. ${cutAdvice}]`;

export class Screen {
	readonly #ctx: NodeContext;
	#bytes: Uint8Array = new Uint8Array();
	/** Those at the end that no update has shown yet. */
	#newByteCount = 0;
	#updatedUs = Number.NEGATIVE_INFINITY;
	#isUpdateDue = false;
	/** Publishes the text. Null while nothing shows this screen. */
	onUpdate: (() => void) | null = null;

	constructor(ctx: NodeContext) {
		this.#ctx = ctx;
	}

	get text(): string {
		const text = decodeUtf8(this.#bytes);
		const characters = [...text];
		if (characters.length <= answerLengthMax) return text;
		const end = characters.slice(-answerLengthMax).join("");
		const lineStart = end.slice(0, answerLengthMax / 2).indexOf("\n") + 1;
		return `${remark}\n${end.slice(lineStart)}`;
	}

	get hasNewText(): boolean {
		return this.#newByteCount > 0;
	}

	write(bytes: Uint8Array): void {
		this.#bytes = joinBytes([this.#bytes, bytes.subarray(-keptBytesMax)]).subarray(-keptBytesMax);
		this.#newByteCount += bytes.length;
		if (this.#isUpdateDue) return;
		this.#isUpdateDue = true;
		this.#ctx.after(Math.max(0, this.#updatedUs + updateUs - this.#ctx.monoUs()), screenTimer, () => {
			this.#isUpdateDue = false;
			this.#updatedUs = this.#ctx.monoUs();
			this.onUpdate?.();
			if (this.onUpdate !== null) this.#newByteCount = 0;
		});
	}

	/** Keeps only what no update has shown yet. */
	dropShown(): void {
		this.#bytes = this.#bytes.subarray(Math.max(0, this.#bytes.length - this.#newByteCount));
	}
}
