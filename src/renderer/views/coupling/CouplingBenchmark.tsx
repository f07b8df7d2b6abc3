/**
 * Runs the coupling benchmark on real threads as a cancellable lab service job and shows its results. It measures wall
 * time, so it is independent of the run.
 */
import type { ReactElement } from "react";
import { couplingStrings } from "../../../os/coupling/view/strings.ts";
import { useCapability } from "../../parts/capabilities.ts";
import { useApp } from "../../parts/context.ts";
import type { JobView } from "../../state/contract-types.ts";
import { useStore } from "../../state/store.ts";
import { Badge } from "../parts/Badge.tsx";
import { Bar } from "../parts/Bar.tsx";
import { LogBars, type LogGroup } from "../parts/LogBars.tsx";
import { Section } from "../parts/Section.tsx";

const labels = couplingStrings.measured;
const scale = { fromNs: 1, toNs: 2e9 };

type Report = NonNullable<JobView["coupling"]>;

export function CouplingBenchmark(): ReactElement | null {
	const app = useApp();
	const job = useStore(app.store, (state) => state.jobs.findLast(({ kind }) => kind === "coupling"));
	if (!useCapability("nodeThreads")) return null;
	const isRunning = job?.state === "running";
	return (
		<Section
			title={labels.title}
			aside={
				!isRunning && (
					<button type="button" className="button" onClick={() => void app.jobs.measureCoupling()}>
						{job === undefined ? labels.start : labels.measureAgain}
					</button>
				)
			}
		>
			<p className="soft">{labels.description}</p>
			{isRunning && <Progress job={job} onCancel={() => app.jobs.dismiss(job.id)} />}
			{job?.state === "failed" && <Badge tone="bad" icon="cross" text={job.error?.message ?? ""} />}
			{job?.state === "cancelled" && <p role="status">{labels.cancelled}</p>}
			{job?.coupling != null && <Results report={job.coupling} />}
		</Section>
	);
}

function Progress({
	job: { done, total },
	onCancel,
}: {
	readonly job: JobView;
	readonly onCancel: () => void;
}): ReactElement {
	return (
		<div className="coupling-going">
			<progress max={Math.max(1, total)} value={done} aria-label={labels.progress(done, total)} />
			<button type="button" className="button" onClick={onCancel}>
				{labels.cancel}
			</button>
		</div>
	);
}

function buildGroup(
	id: string,
	head: string,
	ns: readonly [shared: number, sent: number],
	isCorrect: boolean,
): LogGroup {
	const { box = "", many = "" } = couplingStrings.architectureNames;
	return {
		id,
		heading: (
			<>
				{head}
				{!isCorrect && <Badge tone="bad" icon="cross" text={labels.wrong} />}
			</>
		),
		rows: [
			{ id: "box", name: box, durationNs: ns[0], tone: "accent" },
			{ id: "many", name: many, durationNs: ns[1], tone: "good", isHatched: true },
		],
	};
}

function Results({
	report: { threads, cores, counter, sum, matrix, death },
}: {
	readonly report: Report;
}): ReactElement {
	const { atomic, plain, roundTrip, times } = counter;
	const countedRatio = (counted: number): number => counted / Math.max(1, times);
	return (
		<div className="view coupling-measured" role="status">
			<LogBars
				label={labels.title}
				scale={scale}
				axisLabel={couplingStrings.axis}
				groups={[
					buildGroup("touch", labels.access, [atomic.nanosecondsEach, roundTrip.nanosecondsEach], true),
					buildGroup("sum", labels.sum(sum.items), [sum.sharedMs * 1e6, sum.sentMs * 1e6], sum.isRight),
					buildGroup(
						"matrix",
						labels.matrix(matrix.order),
						[matrix.sharedMs * 1e6, matrix.sentMs * 1e6],
						matrix.isRight,
					),
				]}
			/>
			<Section title={labels.raceTitle} aside={<span className="soft number">{labels.hardware(threads, cores)}</span>}>
				<div className="coupling-race">
					<span>{labels.withAtomics}</span>
					<Bar
						label={labels.withAtomics}
						ratio={countedRatio(atomic.counted)}
						text={labels.lostUpdates(1 - countedRatio(atomic.counted))}
					/>
					<span>{labels.withoutAtomics}</span>
					<Bar
						label={labels.withoutAtomics}
						ratio={countedRatio(plain.counted)}
						text={labels.lostUpdates(plain.lostRatio)}
						tone={plain.lostRatio > 0 ? "bad" : "quiet"}
					/>
				</div>
				{plain.lostRatio === 0 && <p className="soft">{labels.noneLost}</p>}
			</Section>
			<Section title={labels.crashTitle}>
				<p className="coupling-crash">
					<Badge
						tone={death.shared.isLockFree ? "good" : "bad"}
						icon={death.shared.isLockFree ? "check" : "lock"}
						text={labels.sharedMemoryCrash(death.shared.isLockFree, death.shared.waitedMs)}
					/>
					<Badge
						tone={death.messages.isAnswered ? "good" : "bad"}
						icon={death.messages.isAnswered ? "check" : "cross"}
						text={labels.messagePassingCrash(death.messages.isAnswered)}
					/>
				</p>
			</Section>
		</div>
	);
}
