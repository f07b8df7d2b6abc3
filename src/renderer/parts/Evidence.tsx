/** The lines with which a judge explains a failure. Those that begin with a space are the rows of a table. */
import type { ReactElement } from "react";
import { splitExplanation } from "../../shared/program/judge-report.ts";
import "./evidence.css";

/** @param explanation its first line is left to the caller */
export function Evidence({ explanation }: { readonly explanation: string }): ReactElement | null {
	const { evidence } = splitExplanation(explanation);
	if (evidence.length === 0) return null;
	return (
		<div className="evidence">
			{evidence.map((line, position) => (
				// biome-ignore lint/suspicious/noArrayIndexKey: a line can occur twice
				<p key={position} className={line.startsWith(" ") ? "evidence-row" : undefined}>
					{line}
				</p>
			))}
		</div>
	);
}

/** A whole explanation. */
export function Explanation({ text }: { readonly text: string }): ReactElement | null {
	if (text === "") return null;
	return (
		<>
			<p>{splitExplanation(text).reason}</p>
			<Evidence explanation={text} />
		</>
	);
}
