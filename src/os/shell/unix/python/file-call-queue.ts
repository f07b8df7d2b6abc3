/**
 * Serves the file calls of all programs, one at a time. Hundreds of tasks often read the same file, or append to it, so
 * such calls are served together.
 */
import type { NodeContext, Signal, Task } from "../../../../core/node-api.ts";
import { joinBytes } from "../../../common/utf8.ts";
import { changeBegun, changeEnded, sourceLoaded } from "../../fact-names.ts";
import type { ClusterFiles } from "../cluster-files.ts";
import type { FileTurns } from "../file-turns.ts";
import { RunningLine } from "../running-line.ts";
import { catchShellError, ShellError, type ShellErrorCode } from "../shell-error.ts";
import { FileCallRun, type FileRequest, type FileResult, failWith } from "./file-calls.ts";

export interface FileCallParts {
	readonly ctx: NodeContext;
	readonly files: ClusterFiles;
	readonly turns: FileTurns;
	readonly patienceUs: number;
	runningLine(): RunningLine | undefined;
}

export interface Caller {
	/** Its calls that have not begun are dropped. */
	hasEnded(): boolean;
	noteProgress(): void;
}

interface QueuedCall {
	readonly request: FileRequest;
	readonly caller: Caller;
	/** Null: an I/O error, or the caller has ended. */
	readonly result: Signal<FileResult | null>;
}

/** Gives one call the shell's patience. Ctrl+C does not cut it short, so its outcome is known. */
class CallLine extends RunningLine {
	onProgress: () => void = () => undefined;

	override noteProgress(): void {
		super.noteProgress();
		this.onProgress();
	}

	override error(code: ShellErrorCode, reason: string): ShellError {
		return new ShellError(code, reason.replaceAll("\n", ". "));
	}

	override publishRoute(): void {
		// The drawing follows the user's line.
	}
}

const combinedCalls: readonly FileRequest["name"][] = ["stat", "list", "read", "append"];

function combine([first, ...others]: readonly QueuedCall[]): FileRequest {
	const { request } = first as QueuedCall;
	if (request.name !== "append") return request;
	const contents = others.flatMap((other) => ("content" in other.request ? [other.request.content] : []));
	return { ...request, content: joinBytes([request.content, ...contents]) };
}

export class FileCallQueue {
	readonly #parts: FileCallParts;
	#queue: QueuedCall[] = [];
	#isServing = false;

	constructor(parts: FileCallParts) {
		this.#parts = parts;
	}

	/** @returns null after an I/O error, or if the caller has ended */
	call(request: FileRequest, caller: Caller): Task<FileResult | null> {
		const { ctx } = this.#parts;
		const result = ctx.signal<FileResult | null>();
		this.#queue.push({ request, caller, result });
		if (!this.#isServing) ctx.spawn(this.#serveAll());
		return result.wait();
	}

	*#serveAll(): Task {
		const { turns } = this.#parts;
		this.#isServing = true;
		while (this.#queue.length > 0) {
			yield* turns.take();
			const batch = this.#takeBatch();
			const result = batch.length === 0 ? null : yield* this.#serve(batch);
			turns.release();
			for (const call of batch) call.result.fire(result);
		}
		this.#isServing = false;
	}

	#takeBatch(): readonly QueuedCall[] {
		const { ended = [], live = [] } = Object.groupBy(this.#queue, ({ caller }) =>
			caller.hasEnded() ? "ended" : "live",
		);
		for (const { result } of ended) result.fire(null);
		const first = live[0]?.request;
		const isInBatch = ({ request }: QueuedCall): boolean =>
			request === first ||
			(request.name === first?.name && request.path === first.path && combinedCalls.includes(request.name));
		this.#queue = live.filter((call) => !isInBatch(call));
		return live.filter(isInBatch);
	}

	*#serve(batch: readonly QueuedCall[]): Task<FileResult | null> {
		const { ctx, files, patienceUs, runningLine } = this.#parts;
		const line = new CallLine(ctx, { key: "", text: "" }, patienceUs);
		line.noteProgress();
		line.onProgress = () => {
			for (const { caller } of [...batch, ...this.#queue]) caller.noteProgress();
		};
		const run = new FileCallRun(files, line, (change) => ctx.fact(changeBegun, change));
		const result = yield* catchShellError(run.execute(combine(batch)));
		line.interrupt();
		// The task notices the end of its patience at its next request, as an interruption.
		const code = result instanceof ShellError ? result.code : null;
		const isInDoubt = code === "ioError" || code === "interrupted";
		if (line.changes > 0) {
			const outcome = code === null ? "made" : isInDoubt ? "inDoubt" : "refused";
			const position = outcome === "refused" ? 0 : (runningLine()?.noteProgramChange() ?? 0);
			ctx.fact(changeEnded, { outcome, position });
		}
		if (result instanceof ShellError)
			return isInDoubt ? null : failWith(code === "full" ? "ENOSPC" : "EINVAL", result.message);
		if (result.source !== undefined) ctx.fact(sourceLoaded, { ...result.source, isModule: true });
		return result;
	}
}
