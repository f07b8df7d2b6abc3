/** Limits a timeline's data to the range of its axis, which in the window moves before new data arrives. Pure. */
import type { StateTimelineData, TimeSpan, WorkHistory } from "./timeline-data.ts";

export function clipData(data: StateTimelineData, range: TimeSpan): StateTimelineData {
	if (range.fromUs <= data.fromUs && data.toUs <= range.toUs) return data;
	const fromUs = Math.max(data.fromUs, range.fromUs);
	const toUs = Math.min(data.toUs, range.toUs);
	const overlaps = (span: { readonly fromUs: number; readonly toUs: number | null }): boolean =>
		Math.max(span.fromUs, fromUs) <= Math.min(span.toUs ?? toUs, toUs);
	const clipWork = (work: WorkHistory): WorkHistory => {
		const startUs = (step: number): number => work.fromUs + step * work.stepUs;
		const clip = (counts: readonly number[]): readonly number[] =>
			counts.map((count, step) => (overlaps({ fromUs: startUs(step), toUs: startUs(step + 1) }) ? count : 0));
		const voided = work.voided && { ...work.voided, counts: clip(work.voided.counts) };
		return {
			...work,
			served: clip(work.served),
			failed: clip(work.failed),
			voided,
			waits: work.waits.filter(overlaps),
		};
	};
	return {
		...data,
		fromUs,
		toUs,
		problems: data.problems.filter(overlaps),
		bands: data.bands.filter(overlaps),
		work: data.work && clipWork(data.work),
		outages: data.outages.filter((outage) => overlaps({ fromUs: outage.fromUs, toUs: outage.endUs })),
		actions: (data.actions ?? []).filter(({ atUs }) => fromUs <= atUs && atUs <= toUs),
		failedChecks: data.failedChecks.filter(({ atUs }) => fromUs <= atUs && atUs <= toUs),
	};
}
