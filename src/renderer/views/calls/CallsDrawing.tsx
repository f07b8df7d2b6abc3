/** The cluster, below the pages of the last second. A page without its optional part is no error, so no flow shows it. */
import { Star } from "lucide-react";
import type { ReactElement } from "react";
import { findOptionalPart, listPageExpressions, type OptionalPart } from "../../../os/web-server/view/pages.ts";
import { pageStrings as labels } from "../../../os/web-server/view/strings.ts";
import { usPerSecond } from "../../../shared/units.ts";
import { busyPlace } from "../../../shared/view/gauges.ts";
import type { LabOutline } from "../../../shared/view/outline.ts";
import { SummarisedCluster } from "../drawing/SummarisedDrawing.tsx";
import { type LogQuery, useLogQuery } from "../drawing/use-log-query.ts";
import { Badge } from "../parts/Badge.tsx";
import type { DrawingProps } from "../service-view.ts";
import "./calls.css";

/** More pages share these figures. */
const figuresMax = 24;

const pagesQuery: LogQuery<{ readonly complete: number; readonly lacking: number }> = {
	refreshIntervalMs: 500,
	isExactWhilePaused: true,
	async read(run, toUs, signal) {
		const part = findOptionalPart(run.plan);
		if (toUs === 0 || part === undefined) return { complete: 0, lacking: 0 };
		const fromUs = Math.max(0, toUs - usPerSecond);
		const request = { fromUs, toUs, points: 1, expressions: listPageExpressions(part) };
		const reply = await run.queryLog("log.chart", request, signal);
		if (reply === undefined) return undefined;
		const [perSecond = 0, lacking = 0] = reply.series.map(({ numbers }) => numbers[0] ?? 0);
		return { complete: Math.round((perSecond * (toUs - fromUs)) / usPerSecond), lacking };
	},
};

function Pages({ run, server, service }: Pick<DrawingProps, "run"> & OptionalPart): ReactElement {
	const pages = useLogQuery(run, pagesQuery);
	const { complete = 0, lacking = 0 } = pages ?? {};
	const pagesPerFigure = Math.max(1, (complete + lacking) / figuresMax);
	const figuresOf = (count: number): readonly number[] => [...Array(Math.ceil(count / pagesPerFigure)).keys()];
	return (
		<section className={`sent-pages ${pages ? "" : "is-loading"}`} aria-label={labels.title(server)} data-solid>
			<p>
				<span>{labels.title(server)}:</span>
				<Badge tone={complete > 0 ? "good" : "quiet"} icon="check" text={labels.complete(complete, service)} />
				<Badge tone={lacking > 0 ? "warning" : "quiet"} icon="warning" text={labels.lacking(lacking, service)} />
			</p>
			<div aria-hidden="true">
				{figuresOf(complete).map((figure) => (
					<span key={figure} className="sent-page tone-good">
						<Star />
					</span>
				))}
				{figuresOf(lacking).map((figure) => (
					<span key={figure} className="sent-page tone-warning" />
				))}
			</div>
		</section>
	);
}

/** The subject is waiting, and not the load of processors. */
function withoutLoads(outline: LabOutline): LabOutline {
	return { ...outline, places: outline.places.filter(({ id, node }) => id !== busyPlace(node).id) };
}

export function CallsDrawing(props: DrawingProps): ReactElement {
	const part = findOptionalPart(props.run.plan);
	return (
		<SummarisedCluster {...props} outlineForLesson={withoutLoads}>
			{part && <Pages run={props.run} {...part} />}
		</SummarisedCluster>
	);
}
