/** The one thing that the side column holds, and below it the folded terminal and the line of what has gone wrong. */
import { X } from "lucide-react";
import { type ComponentType, lazy, type ReactElement, type ReactNode, Suspense } from "react";
import { runsAny } from "../../../../shared/view/plan-nodes.ts";
import { useRun, useRunState } from "../../../parts/context.ts";
import { IconButton } from "../../../parts/IconButton.tsx";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { Inspector } from "../panels/inspect/Inspector.tsx";
import { Notes } from "../panels/notes/Notes.tsx";
import { WatchPanel } from "../panels/notes/WatchPanel.tsx";
import { Why } from "../panels/overview/Why.tsx";
import { ClockSummary, Summary, SummaryFoot } from "../panels/summary/Summary.tsx";
import type { SideView } from "../state/run-state.ts";
import { useClockNode } from "../tools/use-tool.ts";
import { FoldedFilm } from "./FoldedFilm.tsx";
import { SideTerminal } from "./SideTerminal.tsx";
import { useOpenerFocus } from "./use-opener-focus.ts";
import { WhatIfPanel } from "./WhatIfPanel.tsx";

const Guide = lazy(async () => ({ default: (await import("../panels/guide/Guide.tsx")).Guide }));

const panels: { readonly [side in Exclude<SideView, "home" | "why">]: readonly [title: string, ComponentType] } = {
	selection: [strings.side.inspect, Inspector],
	whatIf: [strings.side.whatIf, WhatIfPanel],
	notes: [strings.side.notes, Notes],
	guide: [strings.side.guide, Guide],
};

/** A request that the user follows and the steps to a failure take the place of `home` without having asked for it. */
function useSideView(): SideView {
	const { story, causes } = useRun();
	const side = useRunState((state) => state.side);
	const hasStory = useStore(story.store, ({ open, untold }) => (open ?? untold) !== null);
	const isAtStep = useStore(causes.store, ({ held }) => held !== null);
	return side === "home" && (hasStory || isAtStep) ? "why" : side;
}

export function SidePanel(): ReactElement {
	const { terminal, plan } = useRun();
	const side = useSideView();
	const clockNode = useClockNode();
	const isWatching = useRunState((state) => state.mode === "watching");
	const isTerminalOpen = useStore(terminal.store, ({ isOpen }) => isOpen);
	const showsTerminal = side === "home" && clockNode === null && isTerminalOpen;
	const showsSummary = side === "home" && !showsTerminal && !isWatching;
	const hasFilm = runsAny(plan, "player") && !terminal.isAvailable;
	return (
		<>
			{side !== "home" && <OpenedPanel key={side} side={side} />}
			{showsSummary && (
				<div className="side is-summary">
					<div className="panel">{clockNode === null ? <Summary /> : <ClockSummary node={clockNode} />}</div>
				</div>
			)}
			{terminal.isAvailable && <SideTerminal isFolded={!showsTerminal} />}
			{hasFilm && (side !== "home" || clockNode !== null) && <FoldedFilm />}
			{side === "home" && isWatching && <WatchPanel />}
			{!showsSummary && side !== "why" && !isWatching && (
				<div className="side is-brief">
					<SummaryFoot />
				</div>
			)}
		</>
	);
}

function OpenedPanel({ side }: { readonly side: Exclude<SideView, "home"> }): ReactElement {
	useOpenerFocus();
	if (side === "why")
		return (
			<div className="side">
				<div className="panel">
					<Why />
				</div>
			</div>
		);
	const [title, Panel] = panels[side];
	return (
		<TitledPanel title={title} hasOwnTitle={side === "selection"}>
			<Panel />
		</TitledPanel>
	);
}

interface TitledPanelProps {
	readonly title: string;
	/** The panel's first row names its subject, and leaves its end to the button that closes it. */
	readonly hasOwnTitle: boolean;
	readonly children: ReactNode;
}

function TitledPanel({ title, hasOwnTitle, children }: TitledPanelProps): ReactElement {
	const run = useRun();
	const close = (): void => {
		if (run.state.side === "selection") void run.selection.select(null);
		run.panels.setSide("home");
	};
	return (
		<aside className={hasOwnTitle ? "side has-own-title" : "side has-bar"} aria-label={title}>
			<div className="side-bar">
				{!hasOwnTitle && <h2>{title}</h2>}
				<IconButton icon={X} label={strings.explore.closePanel} hasTooltip onClick={close} />
			</div>
			<div className="panel">
				<Suspense fallback={null}>{children}</Suspense>
			</div>
		</aside>
	);
}
