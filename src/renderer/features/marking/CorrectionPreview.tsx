/** Shows whose points a correction of the key will change, before it is made. */
import { type ReactElement, useEffect, useState } from "react";
import { errorSentences, QuorateError } from "../../../shared/errors.ts";
import type { Correction } from "../../../teaching/marking/key-correction.ts";
import type { TotalChange } from "../../../teaching/marking/records.ts";
import { useApp } from "../../parts/context.ts";
import { strings } from "../../strings.ts";

const labels = strings.marking.correction;
/** A preview marks the whole class, so it waits for a pause in the typing. */
const debounceMs = 400;

export function TotalChanges({
	title,
	changes,
}: {
	readonly title: string;
	readonly changes: readonly TotalChange[];
}): ReactElement {
	return (
		<>
			<strong>{title}</strong>
			{changes.map(({ student, before, after }) => (
				<p key={student}>{labels.change(student, before, after)}</p>
			))}
		</>
	);
}

type Outcome = { readonly changes: readonly TotalChange[] } | { readonly problem: string };

export function CorrectionPreview({
	assignment,
	correction,
	onShown,
}: {
	readonly assignment: string;
	readonly correction: Correction;
	/** Gets the correction as JSON. */
	readonly onShown?: (json: string) => void;
}): ReactElement {
	const app = useApp();
	const json = JSON.stringify(correction);
	const [preview, setPreview] = useState<{ readonly json: string; readonly outcome: Outcome }>();
	useEffect(() => {
		const controller = new AbortController();
		const { signal } = controller;
		const request = async (): Promise<void> => {
			try {
				const outcome = await app.client.call(
					"marking.preview",
					{ assignment, correction: JSON.parse(json) },
					{ signal },
				);
				if (!signal.aborted) setPreview({ json, outcome });
			} catch (error) {
				if (signal.aborted) return;
				if (error instanceof QuorateError && error.code !== "internal")
					setPreview({
						json,
						outcome: { problem: errorSentences({ ...error, message: error.message, kept: "" }).join(". ") },
					});
				else app.fail(error, { isOfDialog: true });
			}
		};
		const timer = setTimeout(request, debounceMs);
		return () => {
			clearTimeout(timer);
			controller.abort();
		};
	}, [app, assignment, json]);
	const outcome = preview?.json === json ? preview.outcome : undefined;
	useEffect(() => onShown?.(outcome === undefined ? "" : json), [onShown, outcome, json]);
	return (
		<div className="marking-preview" role="status">
			{outcome === undefined && <p className="soft">{labels.previewing}</p>}
			{outcome !== undefined &&
				("problem" in outcome ? (
					<p className="tone-bad">{outcome.problem}</p>
				) : (
					<TotalChanges title={labels.wouldChange(outcome.changes.length)} changes={outcome.changes} />
				))}
		</div>
	);
}
