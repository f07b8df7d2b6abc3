/** The requests behind a failed check: the conflicting ones in the side panel, and all of that period in a dialog. */
import { Maximize2 } from "lucide-react";
import { type ReactElement, useState } from "react";
import {
	historyCallText,
	historyTimeText,
	layOutHistory,
	paintHistory,
	type TimeText,
} from "../../../../drawing/call-history.ts";
import { pagePalette } from "../../../../drawing/palette.ts";
import type { CallHistory, HistoryCall } from "../../../../shared/check/call-history.ts";
import { Painted } from "../../../drawing/Painted.tsx";
import { useRun, useRunState } from "../../../parts/context.ts";
import { Dialog } from "../../../parts/Dialog.tsx";
import type { CheckResultView } from "../../../state/contract-types.ts";
import { strings } from "../../../strings.ts";
import { listedUs } from "../state/run-state.ts";
import { useLatestCheck } from "./use-latest-check.ts";
import "./check-history.css";

const labels = strings.callHistory;

/** Widths in drawing units, which are about one pixel at the usual text size. */
const panelWidth = 270;
const dialogWidth = 900;

type Select = (call: HistoryCall) => void;

/** The lists next to it offer the same actions to the keyboard and to screen readers. */
function Bars({
	history,
	width,
	onSelect,
}: {
	readonly history: CallHistory;
	readonly width: number;
	readonly onSelect: Select;
}): ReactElement {
	const nowUs = useRunState(listedUs);
	const layout = layOutHistory(history, width);
	const timeText = historyTimeText(history);
	return (
		<svg
			className="history-bars"
			viewBox={`0 0 ${width} ${layout.heightPx}`}
			role="img"
			aria-label={labels.drawing(history.key)}
		>
			<Painted paint={(surface) => paintHistory(surface, layout, pagePalette, nowUs)} />
			{layout.bars.map(({ call, area }) => (
				// biome-ignore lint/a11y/noStaticElementInteractions: the lists have a button for each bar
				<rect key={`${area.x} ${area.y}`} className="history-bar" {...area} onClick={() => onSelect(call)}>
					<title>{historyCallText(call, timeText)}</title>
				</rect>
			))}
		</svg>
	);
}

function CallButtons({
	calls,
	timeText,
	onSelect,
}: {
	readonly calls: readonly HistoryCall[];
	readonly timeText: TimeText;
	readonly onSelect: Select;
}): readonly ReactElement[] {
	return calls.map((call, i) => (
		// biome-ignore lint/suspicious/noArrayIndexKey: two calls can be equal, and the list never changes its order
		<li key={i}>
			<button type="button" onClick={() => onSelect(call)}>
				{historyCallText(call, timeText)}
			</button>
		</li>
	));
}

export function CheckHistory({ check }: { readonly check: CheckResultView }): ReactElement | null {
	const run = useRun();
	const { history } = useLatestCheck(check);
	const [isEnlarged, setEnlarged] = useState(false);
	if (history === undefined) return null;
	const conflicting = history.calls.filter(({ isConflicting }) => isConflicting);
	const others = history.calls.filter(({ isConflicting }) => !isConflicting);
	const timeText = historyTimeText(history);
	const select: Select = ({ calledUs }) => {
		setEnlarged(false);
		run.seek(calledUs);
	};
	const conflictList = (
		<ol className="history-calls" aria-label={labels.conflicting}>
			<CallButtons calls={conflicting} timeText={timeText} onSelect={select} />
		</ol>
	);
	return (
		<div className="check-history">
			{check.history === undefined && <p>{labels.failsAtEnd}</p>}
			<Bars history={{ ...history, calls: conflicting }} width={panelWidth} onSelect={select} />
			{conflictList}
			<button type="button" className="button" onClick={() => setEnlarged(true)}>
				<Maximize2 size={16} aria-hidden="true" /> {labels.showAll}
			</button>
			{isEnlarged && (
				<Dialog
					title={labels.title(history.key)}
					className="check-history history-dialog"
					onClose={() => setEnlarged(false)}
				>
					<p className="soft">{labels.legend}</p>
					<Bars history={history} width={dialogWidth} onSelect={select} />
					{history.omittedCount > 0 && <p className="soft">{labels.omitted(history.omittedCount)}</p>}
					{conflictList}
					{others.length > 0 && (
						<details>
							<summary>{labels.others(others.length)}</summary>
							<ul className="history-calls">
								<CallButtons calls={others} timeText={timeText} onSelect={select} />
							</ul>
						</details>
					)}
				</Dialog>
			)}
		</div>
	);
}
