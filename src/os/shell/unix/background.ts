/** Prints the output and the result of a process that `&` has started. */
import type { NodeContext, Task } from "../../../core/node-api.ts";
import type { FactValue } from "../../../shared/fact.ts";
import { commandSpan, type lineTyped } from "../fact-names.ts";
import { answerOf, withoutLineEnd } from "./answer.ts";
import type { RunningLine } from "./running-line.ts";
import { catchShellError } from "./shell-error.ts";
import { commandLineOf, firstWordOf } from "./syntax.ts";
import type { Process } from "./system.ts";

export type LineFields = Partial<FactValue<typeof lineTyped>>;

/** The entries of a terminal: typed lines, and the output of processes in the background. */
export interface Entries {
	nextKey(): string;
	isLast(key: string): boolean;
	/** The key of the running line, if it has started a Python program. */
	programKey(): string | undefined;
	publish(entry: Pick<RunningLine, "key" | "text">, fields: LineFields): void;
}

const verdicts = { done: "Done", interrupted: "Terminated", ioError: "Failed", refused: "Failed" } as const;

/** The process prints into an entry of its own, and begins another when that is no longer the last. Its result follows. */
export function* followInBackground(
	ctx: NodeContext,
	entries: Entries,
	{ line, process }: { readonly line: RunningLine; readonly process: Process<string> },
): Task {
	const { screen, text } = line;
	const { pid } = process;
	const span = ctx.startSpan(commandSpan);
	const startedUs = ctx.monoUs();
	let entry: { readonly key: string; readonly above?: string | undefined; printed: string } = { key: "", printed: "" };
	const publish = (fields: LineFields): void => {
		const tookUs = ctx.monoUs() - startedUs;
		const { key, above } = entry;
		const place = above === undefined ? {} : { above };
		entries.publish({ key, text }, { span: span.sequence, tookUs, pid, isResult: true, ...place, ...fields });
	};
	const closeEntry = (): void => {
		if (entry.key !== "") {
			publish({ state: "output", answer: withoutLineEnd(entry.printed), tookUs: 0 });
			ctx.log(withoutLineEnd(entry.printed));
		}
		screen.dropShown();
		entry = { key: entries.nextKey(), above: entries.programKey(), printed: "" };
	};
	const takeOutput = (): void => {
		if (!entries.isLast(entry.key) || entry.above !== entries.programKey()) closeEntry();
		entry.printed = screen.text;
	};
	screen.onUpdate = () => {
		takeOutput();
		publish({ state: "running", printed: entry.printed });
	};
	const outcome = yield* catchShellError(process.result());
	screen.onUpdate = null;
	if (screen.hasNewText) takeOutput();
	closeEntry();
	const result = answerOf(outcome);
	const { status } = line.fields;
	const heading = `[${pid}] ${status === undefined ? verdicts[result.state] : `Exit ${status}`}  ${commandLineOf(text)}`;
	const answer = result.answer === "" ? heading : `${heading}\n${result.answer}`;
	publish({ ...result, answer, ...(status === undefined ? {} : { status }) });
	ctx.log(answer);
	span.finish(result.state === "ioError" ? "error" : "ok", { word: firstWordOf(text), state: result.state });
}
