/** Prints the output and the result of a process that `&` has started. */
import type { NodeContext, Task } from "../../../core/node-api.ts";
import type { FactValue } from "../../../shared/fact.ts";
import { commandSpan, type lineTyped } from "../fact-names.ts";
import { answerOf, outcomeOf, withoutLineEnd } from "./answer.ts";
import { type Background, describeEnd, outputOf } from "./line-run.ts";
import { firstWordOf, type RunningLine } from "./running-line.ts";
import { catchShellError, ShellError } from "./shell-error.ts";

export type LineFields = Partial<FactValue<typeof lineTyped>>;

/** The entries of a terminal: typed lines, and the output of processes in the background. */
export interface Entries {
	nextKey(): string;
	isLast(key: string): boolean;
	/** The key of the running line, if it has started a Python program. */
	programKey(): string | undefined;
	publish(entry: Pick<RunningLine, "key" | "text">, fields: LineFields): void;
}

/** The process prints into an entry of its own, and begins another when that is no longer the last. Its result follows. */
export function* followInBackground(
	ctx: NodeContext,
	entries: Entries,
	{ line, job }: { readonly line: RunningLine; readonly job: Background },
): Task {
	const { pid } = job.process;
	const screen = line.screenOf(pid);
	const text = `${job.source} &`;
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
	const outcome = yield* catchShellError(outputOf(job));
	screen.onUpdate = null;
	if (screen.hasNewText) takeOutput();
	closeEntry();
	const result = answerOf(outcomeOf(outcome));
	const { status } = job.call;
	const heading = describeEnd(job, outcome instanceof ShellError ? outcome : null);
	const answer = result.answer === "" ? heading : `${heading}\n${result.answer}`;
	publish({ ...result, answer, ...(status === 0 ? {} : { status }) });
	ctx.log(answer);
	span.finish(result.state === "ioError" ? "error" : "ok", { word: firstWordOf(text), state: result.state });
}
