/** List of long-running jobs with progress, result and a cancel button. */
import { Download, X } from "lucide-react";
import type { ReactElement } from "react";
import type { JobView } from "../state/contract-types.ts";
import { useStore } from "../state/store.ts";
import { strings } from "../strings.ts";
import { useApp } from "./context.ts";
import { IconButton } from "./IconButton.tsx";

function jobText({ kind, state, error, verdict, file }: JobView): string {
	if (state === "cancelled") return strings.job.cancelled;
	if (error !== null) return error.message;
	if (verdict !== null) {
		const firstMismatch = verdict.branches.find(({ same }) => !same);
		return verdict.result === "same" ? strings.job.same : `${strings.job[verdict.result]} ${firstMismatch?.text ?? ""}`;
	}
	if (kind === "measurement") return state === "running" ? strings.measure.running : strings.measure.finished;
	if (kind === "sweep" || kind === "search")
		return state === "running" ? strings[kind].running : strings[kind].finished;
	return file?.name ?? (kind === "test" ? strings.workbench.test.button : strings.job[kind]);
}

export function Jobs(): ReactElement {
	const app = useApp();
	const allJobs = useStore(app.store, (state) => state.jobs);
	// The coupling benchmark and the workbench's tests are shown in their own views.
	const jobs = allJobs.filter(({ kind }) => kind !== "coupling" && kind !== "test");
	return (
		<div className="jobs" role="status">
			{jobs.map((job) => {
				const { state, file, done, total } = job;
				const hasFailed = state === "failed" || job.verdict?.result === "differs";
				return (
					<div key={job.id} className={hasFailed ? "notice fault" : `notice work ${state}`}>
						<div>
							<p>{jobText(job)}</p>
							{state === "running" && (
								<progress max={Math.max(1, total)} value={done} aria-label={strings.export.working(done, total)} />
							)}
							{file !== null && (
								<button type="button" className="button" onClick={() => void app.save(file.ticket)}>
									<Download size={16} aria-hidden="true" /> {strings.export.save}
								</button>
							)}
						</div>
						<IconButton
							icon={X}
							label={state === "running" ? strings.app.cancel : strings.app.dismiss}
							onClick={() => app.jobs.dismiss(job.id)}
						/>
					</div>
				);
			})}
		</div>
	);
}
