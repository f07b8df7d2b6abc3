/** The buttons under Try this that save an example program on the one computer, and open it in the editor. */
import type { ReactElement } from "react";
import { type Example, examples } from "../../../../os/shell/view/examples.ts";
import { unixLaptopsOf } from "../../../../os/shell/view/model.ts";
import { askLine } from "../../../../shared/command/command-grammar.ts";
import { useCapability } from "../../../parts/capabilities.ts";
import { useRun } from "../../../parts/context.ts";
import { strings } from "../../../strings.ts";
import { attachContent } from "../../../views/shell/attach-files.ts";
import { unfoldTerminal } from "../frame/use-prompt-focus.ts";
import type { RunController } from "../state/run-controller.ts";
import { shownUs } from "../state/run-state.ts";
import { encodeFile } from "./editor-files.ts";

const labels = strings.fileEditor;

/** As one action, which one Undo takes back. The line that runs the example then waits at the prompt, if that is empty. */
async function openExample(
	run: RunController,
	laptop: number,
	{ files, preparation, runLine }: Example,
): Promise<void> {
	const { input } = run.terminal;
	const name = run.plan.nodes[laptop]?.name ?? "";
	unfoldTerminal(run);
	run.terminal.open();
	const commands: string[] = [];
	for (const { path, text } of files) {
		const attached = await attachContent(run, { name: path, content: encodeFile(text).content });
		if (typeof attached === "string") return input.set({ problem: attached });
		commands.push(askLine(name, `edit ${path}`, attached.id));
	}
	const afterUs = shownUs(run.state);
	const problem = await run.commands.enter([...commands, ...preparation.map((line) => askLine(name, line))]);
	if (problem !== null) return input.set({ problem });
	const { draft, unfinished, awaitedLines } = input.get();
	const edits = files.map(({ path }, index) => ({ laptop, line: `edit ${path}`, afterUs, staysBehind: index > 0 }));
	input.set({ problem: "", awaitedLines: [...awaitedLines, ...edits] });
	const isPromptFree = unfinished === "" && (draft === "" || examples.some((other) => other.runLine === draft));
	if (isPromptFree) input.set({ draft: runLine, suggestion: runLine, note: labels.exampleNote, recall: null });
}

export function ExampleButtons(): readonly ReactElement[] {
	const run = useRun();
	const hasPython = useCapability("python");
	const [firstLaptop] = unixLaptopsOf(run.plan);
	if (firstLaptop === undefined || !hasPython) return [];
	return examples.map((example) => (
		<button
			key={example.id}
			type="button"
			className="button"
			title={labels.exampleTip(example.files.map(({ path }) => path))}
			onClick={() => void openExample(run, run.terminal.input.get().laptop ?? firstLaptop, example)}
		>
			{labels.examples[example.id]}
		</button>
	));
}
