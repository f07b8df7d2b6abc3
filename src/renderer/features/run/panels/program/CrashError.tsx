/**
 * The whole error that stopped a node. For a user's program it has the file, the line and the message being handled.
 */
import type { ReactElement } from "react";
import type { DecodedEvent } from "../../../../../shared/events/event-record.ts";
import { decodeOrNull } from "../../../../../shared/events/preview.ts";
import { nameErrorSubject } from "../../../../../shared/program/error-subject.ts";
import { parseProgramError } from "../../../../../shared/program/program-error.ts";
import { isPythonPath, isScriptPath } from "../../../../../shared/program/source-path.ts";
import { useRun } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import "./program.css";

const labels = strings.programSteps;
const errorCharsMax = 8_000;

export type OpenSource = (place: { readonly file: string; readonly line: number }) => void;

/** Empty unless the event is a crash with an error. */
export function crashErrorOf({ kind, body }: DecodedEvent): string {
	const error = kind === "nodeCrashed" ? decodeOrNull(body) : null;
	return typeof error === "string" ? error.slice(0, errorCharsMax) : "";
}

export function CrashError({
	error,
	onOpenSource,
}: {
	readonly error: string;
	readonly onOpenSource?: OpenSource | undefined;
}): ReactElement | null {
	const { plan } = useRun();
	if (error === "") return null;
	const { path, line } = parseProgramError(error) ?? { path: "", line: null };
	return (
		<div className="program-error">
			<pre>{nameErrorSubject(error, plan)}</pre>
			{onOpenSource !== undefined && line !== null && (isScriptPath(path) || isPythonPath(path)) && (
				<button type="button" className="button" onClick={() => onOpenSource({ file: path, line })}>
					{labels.openSource(`${path}:${line}`)}
				</button>
			)}
		</div>
	);
}
