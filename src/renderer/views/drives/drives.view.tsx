/**
 * Drives view: progress through the simulated year, with charts of failed drives, degraded stripes, lost stripes and
 * repair traffic.
 */

import type { ReactElement } from "react";
import {
	countDriveFaults,
	type DriveDay,
	type DriveYear,
	drivesFacts,
	readDriveYear,
} from "../../../os/drives/view/model.ts";
import { drivesStrings as labels } from "../../../os/drives/view/strings.ts";
import { formatCoarseTime } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";
import { useRun, useRunState } from "../../parts/context.ts";
import { Badge } from "../parts/Badge.tsx";
import { Bar } from "../parts/Bar.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink } from "../parts/FactLink.tsx";
import { KeyValue } from "../parts/KeyValue.tsx";
import { MiniChart } from "../parts/MiniChart.tsx";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import { DrivesDrawing } from "./DrivesDrawing.tsx";
import "./drives.css";
import type { ViewProps } from "../../../shared/view/view.ts";
import type { ServiceView } from "../service-view.ts";

const minuteUs = 60_000_000;
const dayUs = 86_400_000_000;
const lossesMax = 6;
const freePlayAxisMinutesMin = 60;

function DrivesView(props: ViewProps): ReactElement {
	const { plan, atUs, facts, nameOf } = props;
	const year = readDriveYear(facts, nameOf);
	// Free play has no last day, and its repairs can take minutes.
	const days = plan.freePlay === undefined ? Math.max(1, Math.round(plan.untilUs / dayUs)) : null;
	const latest = year?.days.at(-1);
	if (year === null || latest === undefined) return <EmptyView />;
	const { downNodes, failedDrives } = countDriveFaults(props);
	const when = days === null ? labels.atTime(latest.atUs) : labels.onDay(latest.day);
	const undetectedCount = downNodes - latest.consideredDead;
	const totalRepairGigabytes = year.days.reduce((sum, { repairGigabytes }) => sum + repairGigabytes, 0);
	return (
		<div className="view">
			<StatusLine>
				<FactLink sourceEvents={latest.eventIndex} className="view-link">
					<StateBadge lostStripes={year.lostStripes} latest={latest} when={when} isOutdated={undetectedCount > 0} />
				</FactLink>
				{undetectedCount > 0 && <Badge tone="warning" icon="clock" text={labels.undetected(undetectedCount)} />}
				{year.layout !== undefined && (
					<FactLink sourceEvents={year.layout.index} className="view-link soft">
						{labels.layout(year.layout.value)}
					</FactLink>
				)}
				{year.recovered !== null && (
					<FactLink sourceEvents={year.recovered.eventIndex} className="view-link">
						<Badge tone="good" icon="check" text={labels.recovered(year.recovered.count)} />
					</FactLink>
				)}
			</StatusLine>
			{days !== null && (
				<div className="drives-year">
					<Bar
						label={labels.progress}
						ratio={atUs / plan.untilUs}
						text={labels.day(Math.floor(atUs / dayUs), days)}
						tone="accent"
					/>
					<YearControl />
				</div>
			)}
			<KeyValue
				items={[
					{ key: labels.drives, value: formatThousands(year.drives) },
					{ key: labels.stripes, value: formatThousands(year.stripes) },
					{ key: labels.failedDrives, value: failedDrives },
					{ key: labels.downNodes, value: downNodes },
				]}
			/>
			<Section title={labels.sampled(when)}>
				<KeyValue
					items={[
						{ key: labels.replaced, value: latest.replaced },
						{ key: labels.consideredDead, value: latest.consideredDead },
						{ key: labels.repairTraffic, value: labels.terabytes(totalRepairGigabytes) },
					]}
				/>
				<Curves year={year} days={days} />
			</Section>
			{year.losses.length > 0 && (
				<Section title={labels.losses}>
					<ul>
						{year.losses.slice(0, lossesMax).map(({ eventIndex, reason, count }) => (
							<li key={eventIndex}>
								<FactLink sourceEvents={eventIndex} className="view-link">
									{labels.loss(count, reason)}
								</FactLink>
							</li>
						))}
					</ul>
				</Section>
			)}
		</div>
	);
}

interface StateBadgeProps extends Pick<DriveYear, "lostStripes"> {
	readonly latest: DriveDay;
	readonly when: string;
	/** Nodes are down that the sample does not include. */
	readonly isOutdated: boolean;
}

function StateBadge({ lostStripes, latest: { incompleteStripes }, when, isOutdated }: StateBadgeProps): ReactElement {
	if (lostStripes > 0) return <Badge tone="bad" icon="cross" text={labels.lost(lostStripes)} />;
	if (incompleteStripes > 0)
		return <Badge tone="warning" icon="copy" text={labels.incomplete(incompleteStripes, when)} />;
	if (isOutdated) return <Badge tone="quiet" icon="question" text={labels.allComplete(when)} />;
	return <Badge tone="good" icon="check" text={labels.allComplete(when)} />;
}

/** @param days the length of the run; null in free play, whose axis counts minutes and grows */
function Curves({ year, days }: { readonly year: DriveYear; readonly days: number | null }): ReactElement {
	const selectedUs = useRunState((state) => state.detail?.event.atUs);
	const unitUs = days === null ? minuteUs : dayUs;
	const xs = year.days.map(({ day, atUs }) => (days === null ? atUs / unitUs : day));
	const xText = days === null ? (minutes: number): string => formatCoarseTime(minutes * unitUs) : labels.dayTick;
	const formatRounded = (value: number): string => `${Math.round(value)}`;
	const charts = [
		{ label: labels.failedChart, getValue: (day: DriveDay) => day.failedDrives, colour: "soft", dash: undefined },
		{
			label: labels.incompleteChart,
			getValue: (day: DriveDay) => day.incompleteStripes,
			colour: "warning",
			dash: [6, 3],
		},
		{ label: labels.lostChart, getValue: (day: DriveDay) => day.lostStripes, colour: "bad", dash: [2, 2] },
		{
			label: days === null ? labels.repairSampleChart : labels.repairChart,
			getValue: (day: DriveDay) => day.repairGigabytes / 1_000,
			colour: "accent",
			dash: undefined,
		},
	] as const;
	return (
		<div className="drives-curves">
			{charts.map(({ label, getValue, colour, dash }) => {
				const values = year.days.map(getValue);
				return (
					<MiniChart
						key={label}
						label={label}
						summary={labels.currentValue(formatRounded(values.at(-1) ?? 0))}
						xs={xs}
						curves={[
							{ name: label, values, colour, isFilled: true, isStepped: true, ...(dash === undefined ? {} : { dash }) },
						]}
						text={formatRounded}
						xText={xText}
						{...(selectedUs === undefined ? {} : { markX: selectedUs / unitUs })}
						xRange={[0, days ?? Math.max(freePlayAxisMinutesMin, xs.at(-1) ?? 0)]}
						heightPx={118}
						hasLegend={false}
					/>
				);
			})}
		</div>
	);
}

/** Pauses the year or resumes it at full speed. */
function YearControl(): ReactElement | null {
	const run = useRun();
	const isAtPresent = useRunState((state) => state.cursorUs === null);
	const mode = useRunState((state) => state.run.mode);
	const isLive = useRunState((state) => state.run.kind === "live");
	if (!isLive || !isAtPresent || (mode !== "running" && mode !== "paused")) return null;
	if (mode === "running")
		return (
			<button type="button" className="button" onClick={() => void run.pause()}>
				{labels.pause}
			</button>
		);
	return (
		<button type="button" className="button" onClick={() => void run.toEnd()}>
			{labels.resume}
		</button>
	);
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: drivesFacts,
	Component: DrivesView,
	LessonDrawing: DrivesDrawing,
};
