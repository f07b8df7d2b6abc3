/** Buttons that open the runs in which a student has written notes. */
import { type ReactElement, useEffect, useState } from "react";
import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import { useApp } from "../../parts/context.ts";
import { ignoreRejection } from "../../state/ignore-rejection.ts";
import { strings } from "../../strings.ts";
import type { Marking } from "./state/marking.ts";

type NotedRun = CallReply<"marking.notedRuns">["runs"][number];
type NotedRunsProps = CallRequest<"marking.notedRuns"> & { readonly marking: Marking };

export function NotedRuns({ marking, assignment, hash }: NotedRunsProps): ReactElement | null {
	const app = useApp();
	const [runs, setRuns] = useState<readonly NotedRun[]>([]);
	useEffect(() => {
		const controller = new AbortController();
		// The flags of the hand-in already say if its file cannot be read.
		app.client
			.call("marking.notedRuns", { assignment, hash }, { signal: controller.signal })
			.then((reply) => setRuns(reply.runs), ignoreRejection);
		return () => controller.abort();
	}, [app, assignment, hash]);
	const open = async ({ run, branch }: NotedRun): Promise<void> => {
		const session = await app.attempt(marking.importRun(hash, run));
		if (session === undefined) return;
		await app.openSession(session, branch);
		app.state.current?.panels.setSide("notes");
	};
	if (runs.length === 0) return null;
	return (
		<div className="marking-noted-runs">
			{runs.map((noted) => (
				<button key={noted.run} type="button" className="button" onClick={() => void open(noted)}>
					{strings.marking.openNotedRun(noted.run + 1, noted.noteCount)}
				</button>
			))}
		</div>
	);
}
