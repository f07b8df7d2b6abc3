/** The frame of a drawing that has a summary above it and a legend below it. */
import { type ReactElement, type ReactNode, useState } from "react";
import { ClusterDrawing, type ClusterDrawingProps } from "./ClusterDrawing.tsx";
import "./summarised-drawing.css";

interface FrameProps {
	readonly summary: ReactNode;
	readonly legend: ReactNode;
	readonly children: ReactNode;
}

export function SummarisedDrawing({ summary, legend, children }: FrameProps): ReactElement {
	return (
		<div className="summarised">
			<div className="summarised-summary number">{summary}</div>
			<div className="summarised-figure">{children}</div>
			{legend}
		</div>
	);
}

interface ClusterProps extends ClusterDrawingProps {
	/** The summary. */
	readonly children?: ReactNode;
}

/** The cluster with captions, under a summary of the whole run. */
export function SummarisedCluster({ children, ...props }: ClusterProps): ReactElement {
	const [legendList, setLegendList] = useState<HTMLElement | null>(null);
	return (
		<SummarisedDrawing summary={children} legend={<ul ref={setLegendList} className="lesson-legend" />}>
			<ClusterDrawing {...props} legendList={legendList} />
		</SummarisedDrawing>
	);
}
