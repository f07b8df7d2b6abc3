/** The terminal in the side column, which keeps the focus while the user works in it. */
import { X } from "lucide-react";
import { type ReactElement, useCallback, useEffect } from "react";
import type { HistoryEntry } from "../../../../os/shell/view/model.ts";
import { useRun } from "../../../parts/context.ts";
import { focusStage, focusWorkplace, isTouchScreen } from "../../../parts/focus.ts";
import { IconButton } from "../../../parts/IconButton.tsx";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { xrayStrings } from "../../../views/shell/strings.ts";
import { Terminal } from "../../../views/shell/Terminal.tsx";
import { useKeptDraft } from "./use-kept-draft.ts";
import { usePromptFocus } from "./use-prompt-focus.ts";

/** A user who is here with the keyboard has more to do there. */
const focusKeepers = "[role=dialog] *, .help *, .side :focus-visible";

export function SideTerminal(): ReactElement {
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
		if (isFree && isActive && !isTouchScreen()) focusWorkplace();
	}, [terminal, selection, focusOffers]);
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
	return (
		<div className="side-terminal" data-keeps-focus={isActive ? "" : undefined}>
			<Terminal
				run={run}
				input={terminal.input}
				send={(lines) => run.commands.enter(lines)}
				onActiveChange={(active) => terminal.setActive(active)}
				onExplain={explain}
			>
				<IconButton icon={X} label={strings.explore.closeTerminal} hasTooltip onClick={close} />
			</Terminal>
		</div>
	);
}
