/** The command palette: cluster commands with completion and live validation, and window actions. */
import { type KeyboardEvent, type ReactElement, type ReactNode, useState } from "react";
import { completeCommand } from "../../../shared/command/command-completion.ts";
import { commandUsage, parseLiveLine, stripListBullet } from "../../../shared/command/command-grammar.ts";
import { formatRule, plainCommand, type Rule } from "../../../shared/command/command-rule.ts";
import { isUnloggedBug, QuorateError } from "../../../shared/errors.ts";
import type { NodeView } from "../../../shared/events/snapshot.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { useApp, useRun, useRunState } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { formatShortcut } from "../../strings/key-names.ts";
import { sentence } from "../../strings/words.ts";
import { strings } from "../../strings.ts";
import { commandDisabledReason } from "./actions/disabled-reason.ts";
import { performLabAction } from "./actions/free-play-actions.ts";
import { findWindowActions, isWindowActionAvailable, runWindowAction } from "./actions/window-actions.ts";
import { findTimeProblem } from "./state/commands/command-time.ts";
import { commandDestination } from "./state/commands/run-commands.ts";
import { shownUs } from "./state/run-state.ts";

const labels = strings.palette;
const completionsMax = 40;
const noNodes: readonly NodeView[] = [];

/** A command completion, or an action of the window or the lab. */
interface PaletteOption {
	readonly text: string;
	readonly action?: () => void;
	readonly detail: ReactNode;
}

/** Returns the error of an invalid line. Bugs are thrown. */
function parseLine(line: string, plan: Plan): Rule | QuorateError {
	try {
		return parseLiveLine(line.trim(), plan);
	} catch (error) {
		if (error instanceof QuorateError && !isUnloggedBug(error)) return error;
		throw error;
	}
}

export function CommandPalette({ line: initial }: { readonly line: string }): ReactElement {
	const app = useApp();
	const run = useRun();
	const createsBranch = useRunState((state) => commandDestination(state) === "branch");
	const nowUs = useRunState(shownUs);
	const untilUs = useRunState((state) => state.run.untilUs);
	const [line, setLine] = useState(initial);
	const [activeIndex, setActiveIndex] = useState(0);
	const [errorText, setErrorText] = useState("");
	const nodes = useRunState((state) => state.listed?.view.nodes ?? noNodes);
	/** Why a complete command is not possible in the current state; empty if it is, or if it does not parse. */
	const findDisabledReason = (text: string): string => {
		const rule = parseLine(text, run.plan);
		const command = rule instanceof QuorateError ? null : plainCommand(rule, run.plan);
		return command === null ? "" : (commandDisabledReason(command, { plan: run.plan, nodes }) ?? "");
	};
	const parsed = parseLine(line, run.plan);
	const timeProblem = parsed instanceof QuorateError ? null : findTimeProblem(parsed, { nowUs, untilUs });
	const disabledReason = findDisabledReason(line);
	const warning = timeProblem?.text ?? (disabledReason === "" ? "" : sentence(disabledReason));
	const hint =
		app.state.current === null ? strings.workbench.commandHint : createsBranch ? labels.hintPast : labels.hint;
	const labActions = (run.plan.freePlay?.actions ?? []).filter(({ title }) =>
		title.toLowerCase().includes(line.trim().toLowerCase()),
	);
	const options: readonly PaletteOption[] = [
		...completeCommand(line.trimStart(), run.plan)
			.slice(0, completionsMax)
			.map((text) => ({
				text,
				detail: <small>{line.trimStart().includes(" ") ? findDisabledReason(text) : commandUsage(text)}</small>,
			})),
		...labActions.map((action) => ({
			text: action.title,
			action: () => performLabAction(app, run, action),
			detail: <small>{strings.freePlay.title}</small>,
		})),
		...findWindowActions(line)
			.filter(({ id }) => isWindowActionAvailable(app, id))
			.map(({ id, text, ...action }) => ({
				text,
				action: () => void runWindowAction(app, id),
				detail: "keys" in action && <kbd>{formatShortcut(action.keys[0])}</kbd>,
			})),
	];
	const complete = ({ text, action }: PaletteOption): void => {
		setLine(action !== undefined || /[#/]$/.test(text) ? text : `${text} `);
		setActiveIndex(0);
		setErrorText("");
	};
	const accept = (option: PaletteOption): void => {
		if (option.action === undefined) complete(option);
		else {
			app.openDialog(null);
			option.action();
		}
	};
	const submit = async (): Promise<void> => {
		if (parsed instanceof QuorateError || timeProblem?.isRefused) {
			setErrorText(parsed instanceof QuorateError ? parsed.message : warning);
			return;
		}
		const { rejection } = await run.commands.submit(
			parsed.startUs === null ? stripListBullet(line).trim() : formatRule(parsed, run.plan),
		);
		// Show the rejection in the palette, unless the command switched to a new branch.
		const isSameScreen = app.state.current === run || app.state.workbenchRun !== null;
		if (rejection !== "" && isSameScreen) {
			setErrorText(rejection);
			return;
		}
		if (isSameScreen) app.openDialog(null);
		if (rejection !== "") app.showRejection(rejection);
	};
	const onKeyDown = (event: KeyboardEvent): void => {
		const option = options[activeIndex];
		if (event.key === "ArrowDown") setActiveIndex(Math.min(options.length - 1, activeIndex + 1));
		else if (event.key === "ArrowUp") setActiveIndex(Math.max(0, activeIndex - 1));
		else if (event.key === "Tab" && !event.shiftKey && option !== undefined) complete(option);
		else if (event.key === "Enter") {
			// After a trailing space, Enter submits the line instead of accepting the first completion.
			const isChoosing = activeIndex > 0 || /\S$/.test(line);
			if (!(parsed instanceof QuorateError) || option === undefined || !isChoosing) void submit();
			else accept(option);
		} else return;
		event.preventDefault();
		// Otherwise the dialog's focus trap would handle Tab.
		event.stopPropagation();
	};
	return (
		<Dialog title={labels.title} onClose={() => app.openDialog(null)} className="palette">
			<input
				className="input"
				role="combobox"
				aria-expanded="true"
				aria-controls="palette-list"
				aria-activedescendant={options.length > 0 ? `palette-${activeIndex}` : undefined}
				aria-label={labels.title}
				placeholder={labels.placeholder}
				spellCheck={false}
				autoCapitalize="none"
				autoCorrect="off"
				autoComplete="off"
				value={line}
				onChange={(event) => {
					setLine(event.target.value);
					setActiveIndex(0);
					setErrorText("");
				}}
				onKeyDown={onKeyDown}
			/>
			<p className={errorText === "" ? "palette-note" : "palette-note bad"} role="status">
				{errorText !== "" ? errorText : warning !== "" ? warning : hint}
			</p>
			<div className="palette-list" id="palette-list" role="listbox" aria-label={labels.title}>
				{options.map((option, index) => (
					// biome-ignore lint/a11y/useKeyWithClickEvents: the input above handles the keyboard
					<div
						key={`${option.action === undefined} ${option.text}`}
						id={`palette-${index}`}
						role="option"
						tabIndex={-1}
						aria-selected={index === activeIndex}
						className="palette-option"
						onClick={() => accept(option)}
					>
						{option.text}
						{option.detail}
					</div>
				))}
			</div>
		</Dialog>
	);
}
