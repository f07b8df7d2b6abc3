/** The terminal in the side column, or the bar that it folds to. It keeps the focus while the user works in it. */
import { ChevronDown, ChevronUp, SquareTerminal } from "lucide-react";
import { type ReactElement, useCallback, useEffect } from "react";
import type { HistoryEntry } from "../../../../os/shell/view/model.ts";
import { plainWordsOf } from "../../../../shared/text/terminal-words.ts";
import { useApp, useRun } from "../../../parts/context.ts";
import { focusStage, focusWorkplace, isTouchScreen } from "../../../parts/focus.ts";
import { IconButton } from "../../../parts/IconButton.tsx";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { terminalStrings, xrayStrings } from "../../../views/shell/strings.ts";
import { Terminal } from "../../../views/shell/Terminal.tsx";
import { useLaptops } from "../../../views/shell/use-transcript.ts";
import { useKeptDraft } from "./use-kept-draft.ts";
import { unfoldTerminal, usePromptFocus } from "./use-prompt-focus.ts";

/** A user who is here with the keyboard has more to do there. */
const focusKeepers = "[role=dialog] *, .help *, .side :focus-visible";

export function SideTerminal({ isFolded }: { readonly isFolded: boolean }): ReactElement {
	const isOpen = useStore(useRun().terminal.store, (state) => state.isOpen);
	return (
		<>
			{isOpen && <OpenTerminal isFolded={isFolded} />}
			{isFolded && <FoldedTerminal />}
		</>
	);
}

function FoldedTerminal(): ReactElement {
	const run = useRun();
	const running = useLaptops(run)
		.flatMap(({ history }) => history)
		.find(({ output }) => output === null);
	const [command] = plainWordsOf(running?.line ?? "");
	const unfold = (): void => {
		unfoldTerminal(run);
		run.terminal.open();
	};
	return (
		<div className="folded-terminal">
			<button
				type="button"
				className="always-dark"
				aria-expanded="false"
				title={strings.explore.openTerminal}
				onClick={unfold}
			>
				<SquareTerminal aria-hidden="true" />
				<strong>{terminalStrings.title}</strong>{" "}
				<span>{command !== undefined && strings.explore.isRunning(command)}</span>
				<ChevronUp aria-hidden="true" />
			</button>
		</div>
	);
}

/** It stays mounted while it is folded, because it awaits downloads and the user's next key. */
function OpenTerminal({ isFolded }: { readonly isFolded: boolean }): ReactElement {
	const run = useRun();
	const { terminal, selection, panels } = run;
	const isActive = useStore(terminal.store, (state) => state.isActive);
	const focusOffers = useStore(terminal.store, (state) => state.focusOffers);
	usePromptFocus(run);
	useKeptDraft(run);
	// biome-ignore lint/correctness/useExhaustiveDependencies: each offer runs the effect
	useEffect(() => {
		const { isActive, isPointerLed } = terminal.store.get();
		const isAiming = selection.tool.kind !== "select" && !isPointerLed;
		const isFree = !isAiming && document.activeElement?.matches(focusKeepers) !== true;
		if (isFree && isActive && !isFolded && !isTouchScreen()) focusWorkplace();
	}, [terminal, selection, focusOffers, isFolded]);
	const close = (): void => {
		focusStage();
		terminal.close();
	};
	const explain = useCallback(
		({ eventIndex }: HistoryEntry): void => {
			void selection.select({ kind: "event", index: eventIndex });
			panels.showService(xrayStrings.title);
		},
		[selection, panels],
	);
	const app = useApp();
	const measure = useCallback(
		({ line }: HistoryEntry): void => void app.batches.measurements.show(run.state.run, line),
		[app, run],
	);
	return (
		<div className="side-terminal" hidden={isFolded} data-keeps-focus={isActive ? "" : undefined}>
			<Terminal
				run={run}
				input={terminal.input}
				send={(lines) => run.commands.enter(lines)}
				onActiveChange={(active) => terminal.setActive(active)}
				onExplain={explain}
				onMeasure={measure}
				hasEditor
			>
				<IconButton icon={ChevronDown} label={strings.explore.closeTerminal} hasTooltip onClick={close} />
			</Terminal>
		</div>
	);
}
