/** The transactions behind a failed check, as a picture with its sentences: in the side panel, and larger in a dialog. */

import { Maximize2 } from "lucide-react";
import { type ReactElement, useMemo, useState } from "react";
import { layOutAnomaly } from "../../../../drawing/anomaly-layout.ts";
import { paintAnomaly } from "../../../../drawing/anomaly-paint.ts";
import { anomalyLegend, anomalyTitle, transactionText } from "../../../../drawing/anomaly-text.ts";
import { pagePalette } from "../../../../drawing/palette.ts";
import type { AnomalyExcerpt, TransactionExcerpt } from "../../../../shared/check/anomaly-excerpt.ts";
import { inProgramLanguage } from "../../../../shared/failure-text/violation-text.ts";
import { Painted } from "../../../drawing/Painted.tsx";
import { useRun, useRunState } from "../../../parts/context.ts";
import { Dialog } from "../../../parts/Dialog.tsx";
import type { CheckResultView } from "../../../state/contract-types.ts";
import { strings } from "../../../strings.ts";
import { listedUs } from "../state/run-state.ts";
import { useLatestCheck } from "./use-latest-check.ts";
import "./check-history.css";

const labels = strings.anomaly;

/** Widths in drawing units, which are about one pixel at the usual text size. */
const panelWidth = 270;
const dialogWidth = 460;

const percent = (ratio: number): string => `${100 * ratio}%`;

/** A transparent button lies over each box, and has the box's text as its name. */
function Picture({
	anomaly,
	width,
	onSelect,
}: {
	readonly anomaly: AnomalyExcerpt;
	readonly width: number;
	readonly onSelect: (transaction: TransactionExcerpt) => void;
}): ReactElement {
	const nowUs = useRunState(listedUs);
	const layout = useMemo(() => layOutAnomaly(anomaly, width), [anomaly, width]);
	const { widthPx, heightPx, boxes } = layout;
	return (
		<figure className="anomaly-picture" aria-label={anomalyTitle(anomaly)}>
			<svg viewBox={`0 0 ${widthPx} ${heightPx}`} aria-hidden="true">
				<Painted paint={(surface) => paintAnomaly(surface, layout, pagePalette, nowUs)} />
			</svg>
			{boxes.map(({ transaction, area }) => (
				<button
					key={area.y}
					type="button"
					title={labels.goTo(transactionText(transaction))}
					style={{
						left: percent(area.x / widthPx),
						top: percent(area.y / heightPx),
						width: percent(area.width / widthPx),
						height: percent(area.height / heightPx),
					}}
					aria-label={labels.goTo(transactionText(transaction))}
					onClick={() => onSelect(transaction)}
				/>
			))}
		</figure>
	);
}

function Sentences({ anomaly: { edges, conclusion } }: { readonly anomaly: AnomalyExcerpt }): ReactElement {
	return (
		<div className="anomaly-sentences">
			{edges.length > 0 && (
				<ol aria-label={labels.reasons}>
					{edges.map(({ sentence }, i) => (
						// biome-ignore lint/suspicious/noArrayIndexKey: the list never changes its order
						<li key={i}>{sentence}</li>
					))}
				</ol>
			)}
			<p>{inProgramLanguage(conclusion, useRun().plan)}</p>
		</div>
	);
}

export function CheckAnomaly({ check }: { readonly check: CheckResultView }): ReactElement | null {
	const run = useRun();
	const { anomaly } = useLatestCheck(check);
	const [isEnlarged, setEnlarged] = useState(false);
	if (anomaly === undefined) return null;
	const select = ({ calledUs }: TransactionExcerpt): void => {
		setEnlarged(false);
		run.seek(calledUs);
	};
	return (
		<div className="check-history">
			{check.anomaly === undefined && <p>{labels.failsAtEnd(anomalyTitle(anomaly))}</p>}
			<Picture anomaly={anomaly} width={panelWidth} onSelect={select} />
			<Sentences anomaly={anomaly} />
			<button type="button" className="button" onClick={() => setEnlarged(true)}>
				<Maximize2 size={16} aria-hidden="true" /> {labels.enlarge}
			</button>
			{isEnlarged && (
				<Dialog
					title={anomalyTitle(anomaly)}
					className="check-history history-dialog"
					onClose={() => setEnlarged(false)}
				>
					<p className="soft">{`${anomalyLegend(anomaly)} ${labels.select}`}</p>
					<div className="anomaly-columns">
						<Picture anomaly={anomaly} width={dialogWidth} onSelect={select} />
						<Sentences anomaly={anomaly} />
					</div>
				</Dialog>
			)}
		</div>
	);
}
