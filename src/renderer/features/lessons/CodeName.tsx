/** Inline code in a lesson's text: a name, or a line that a click copies to the terminal's prompt. */
import type { ReactElement } from "react";
import { focusLessonPrompt } from "../../views/shell/LessonTerminal.tsx";
import { terminalStrings } from "../../views/shell/strings.ts";
import { useLaptops } from "../../views/shell/use-transcript.ts";
import type { RunController } from "../run/state/run-controller.ts";
import { useLessonState } from "./context.ts";
import { InlineButton } from "./InlineButton.tsx";
import { shownBlocks } from "./shown-blocks.ts";
import { canIssueCommands, type LessonState } from "./state/lesson-state.ts";
import "./code-name.css";

const terminalViews = ["shell", "terminal"];
/** A line in two parts looks like two commands, but a longer one would not fit the narrowest column. */
const unbrokenCharsMax = 26;

/** The run whose terminal is displayed and has a prompt. */
function runWithPrompt(state: LessonState): RunController | undefined {
	if (!canIssueCommands(state) || state.walk !== null) return undefined;
	return shownBlocks(state).some(({ block }) => terminalViews.includes(block.view)) ? state.run?.controller : undefined;
}

const Name = ({ code }: { readonly code: string }): ReactElement => <strong className="lesson-name">{code}</strong>;

export function CodeName({ code }: { readonly code: string }): ReactElement {
	const run = useLessonState(runWithPrompt);
	return run === undefined ? <Name code={code} /> : <PossibleLine run={run} code={code} />;
}

function PossibleLine({ run, code }: { readonly run: RunController; readonly code: string }): ReactElement {
	const [firstWord] = code.split(" ");
	const isLine = useLaptops(run).some(({ commands }) => commands.some(({ word }) => word === firstWord));
	if (!isLine) return <Name code={code} />;
	const fillPrompt = (): void => {
		run.terminal.input.set({ draft: code, problem: "", recall: null });
		focusLessonPrompt();
	};
	return (
		<InlineButton
			className={code.length > unbrokenCharsMax ? "lesson-command" : "lesson-command lesson-name"}
			title={terminalStrings.copyToPrompt}
			onPress={fillPrompt}
		>
			{code}
		</InlineButton>
	);
}
