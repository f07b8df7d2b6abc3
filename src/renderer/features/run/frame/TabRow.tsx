/** The row of tabs, and below it the one view that is shown. The others are not mounted, so they do not paint. */
import * as Tabs from "@radix-ui/react-tabs";
import { X } from "lucide-react";
import { type ReactElement, type ReactNode, Suspense, useEffect, useRef, useState } from "react";
import { useRun, useRunState } from "../../../parts/context.ts";
import { FoldButton } from "../../../parts/FoldButton.tsx";
import { focusStage, isFocusLost } from "../../../parts/focus.ts";
import { IconButton } from "../../../parts/IconButton.tsx";
import { strings } from "../../../strings.ts";
import { TabRowEnd } from "../actions/TabRowMenu.tsx";
import { FileTabName } from "../editor/FileTabName.tsx";
import { type ClosableTab, isClosable, isFileTab, pathOfTab, type RunTab } from "../state/run-state.ts";
import { tabsOf } from "./tabs.ts";
import { useOpenerFocus } from "./use-opener-focus.ts";

const labels = strings.tabs;

const anchorOf = (index: number): string => `--tab-${index}`;

interface TabRowProps {
	/** Controls that stay in the row whichever tab is selected. */
	readonly controls?: ReactNode;
	/** The selected tab's view. */
	readonly children: ReactNode;
}

export function TabRow({ controls, children }: TabRowProps): ReactElement {
	const run = useRun();
	const tab = useRunState((state) => state.tab);
	const mode = useRunState((state) => state.mode);
	const side = useRunState((state) => state.side);
	const openTabs = useRunState((state) => state.openTabs);
	const [end, setEnd] = useState<HTMLElement | null>(null);
	const tabs = tabsOf(run, { mode, openTabs });
	const previousTab = useRef(tab);
	// A key or a link can replace the view that has the focus.
	useEffect(() => {
		if (tab !== previousTab.current && isFocusLost()) focusStage();
		previousTab.current = tab;
	}, [tab]);
	return (
		<Tabs.Root className="tabbed" value={tab} onValueChange={(value) => run.panels.showTab(value as RunTab)}>
			<div className="tab-row">
				<Tabs.List className="line-tabs" aria-label={labels.label}>
					{tabs.map((each, index) => (
						<Tabs.Trigger
							key={each}
							value={each}
							className={isClosable(each) ? "tab is-closable" : "tab"}
							style={{ anchorName: anchorOf(index) }}
						>
							{isFileTab(each) ? <FileTabName path={pathOfTab(each)} /> : labels.names[each]}
						</Tabs.Trigger>
					))}
				</Tabs.List>
				{tabs.map((each, index) => isClosable(each) && <CloseTab key={each} tab={each} anchor={anchorOf(index)} />)}
				<div className="tab-row-end">{controls}</div>
				<div className="tab-row-menu" ref={setEnd} />
				{mode !== "comparing" && <FoldButton key={side} />}
			</div>
			<TabRowEnd value={end}>
				<Tabs.Content key={tab} value={tab} className="tab-view" tabIndex={-1}>
					<Suspense fallback={null}>{children}</Suspense>
				</Tabs.Content>
			</TabRowEnd>
		</Tabs.Root>
	);
}

/** A tab list may contain only tabs, so the button follows the list, and the style sheet moves it onto its tab. */
function CloseTab({ tab, anchor }: { readonly tab: ClosableTab; readonly anchor: string }): ReactElement {
	const { panels, editor } = useRun();
	useOpenerFocus();
	return (
		<IconButton
			icon={X}
			label={labels.close(isFileTab(tab) ? pathOfTab(tab) : labels.names[tab])}
			className="button quiet icon tab-close"
			style={{ positionAnchor: anchor }}
			onClick={() => (isFileTab(tab) ? editor.close(pathOfTab(tab)) : panels.closeTab(tab))}
		/>
	);
}
