/** One sentence that says whether the cluster works at the displayed time. */
import type { CSSProperties, ReactElement } from "react";
import { useCheckSummary } from "../panels/use-check-summary.ts";
import "./status.css";

export function StatusLine(): ReactElement {
	const summary = useCheckSummary();
	const text = summary?.text ?? "";
	return (
		<div className={summary?.status === "failed" ? "status-line is-bad" : "status-line"}>
			<div className="status-text">
				<p className="status-sentence" style={{ "--chars": text.length } as CSSProperties}>
					{text}
				</p>
			</div>
		</div>
	);
}
