/** Inspector for a link: its state, its configuration in the lab and later changes. */
import type { ReactElement } from "react";
import { linkStateOf } from "../../../../../shared/drawing/node-state.ts";
import { shortDuration } from "../../../../../shared/drawing/time-scale.ts";
import type { JitterModel, LinkModel } from "../../../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../../../shared/plan/plan-index.ts";
import { formatBitsPerSecond, formatRatio } from "../../../../../shared/text/quantities.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { strings } from "../../../../strings.ts";
import { KeyValue, type KeyValueItem } from "../../../../views/parts/KeyValue.tsx";
import { targetName } from "../../actions/ActionMenu.tsx";
import { LinkStateText } from "../Icons.tsx";
import { ActionButtons } from "./ActionButtons.tsx";

const labels = strings.inspect;

function formatJitter(jitter: JitterModel): string {
	switch (jitter.kind) {
		case "constant":
			return jitter.us === 0 ? labels.noJitter : labels.jitters.constant(shortDuration(jitter.us));
		case "uniform":
			return labels.jitters.uniform(shortDuration(jitter.maxUs));
		case "normal":
			return labels.jitters.normal(shortDuration(jitter.meanUs), shortDuration(jitter.deviationUs));
		case "lognormal":
			return labels.jitters.lognormal(shortDuration(jitter.medianUs), jitter.sigma);
		case "exponential":
			return labels.jitters.exponential(shortDuration(jitter.meanUs));
		case "empirical":
			return labels.jitters.empirical(shortDuration(jitter.quantilesUs.at(-1) ?? 0));
	}
}

function linkModelItems({
	floorUs,
	jitter,
	lossRatio,
	duplicateRatio,
	corruptRatio,
	reorderRatio,
	bitsPerSecond,
	fifo,
}: LinkModel): readonly KeyValueItem[] {
	const ratios: readonly (readonly [key: string, ratio: number])[] = [
		[labels.facts.loss, lossRatio],
		[labels.facts.duplicate, duplicateRatio],
		[labels.facts.corrupt, corruptRatio],
		[labels.facts.reorder, reorderRatio],
	];
	return [
		{ key: labels.facts.floor, value: shortDuration(floorUs) },
		{ key: labels.facts.jitter, value: formatJitter(jitter) },
		...ratios
			.filter(([, ratio], index) => ratio > 0 || index === 0)
			.map(([key, ratio]) => ({ key, value: ratio === 0 ? labels.nothingLost : formatRatio(ratio) })),
		{ key: labels.facts.bandwidth, value: bitsPerSecond === 0 ? labels.unlimited : formatBitsPerSecond(bitsPerSecond) },
		{ key: labels.facts.fifo, value: fifo ? labels.fifo : labels.noFifo },
	];
}

export function LinkInspector({ link }: { readonly link: number }): ReactElement | null {
	const run = useRun();
	const view = useRunState((state) => state.listed?.view.links[link]);
	const linkPlan = run.plan.links[link];
	if (view === undefined || linkPlan === undefined) return null;
	const { forward, backward } = linkPlan;
	const names = planIndexOf(run.plan).vertexNames;
	const a = names[linkPlan.a] ?? "?";
	const b = names[linkPlan.b] ?? "?";
	const isSymmetric = JSON.stringify(forward) === JSON.stringify(backward);
	return (
		<Scroll label={strings.side.inspect}>
			<div className="panel-body">
				<div className="inspect-head">
					<h2>{targetName(run, { kind: "link", link })}</h2>
					<LinkStateText state={linkStateOf(view)} />
				</div>
				<ActionButtons target={{ kind: "link", link }} />
				<KeyValue
					items={[
						{ key: labels.oneWay(a, b), value: strings.linkDirectionStates[view.forward] },
						{ key: labels.oneWay(b, a), value: strings.linkDirectionStates[view.backward] },
						{ key: labels.facts.dropped, value: view.dropped.toLocaleString("en") },
					]}
				/>
				{view.changes.length > 0 && (
					<Block title={labels.facts.changed}>
						<ul className="inspect-list">
							{view.changes.map((change) => (
								<li key={change}>
									<span className="mono">{change}</span>
								</li>
							))}
						</ul>
					</Block>
				)}
				<Block title={isSymmetric ? labels.bothWays : labels.oneWay(a, b)}>
					<KeyValue items={linkModelItems(forward)} />
				</Block>
				{!isSymmetric && (
					<Block title={labels.oneWay(b, a)}>
						<KeyValue items={linkModelItems(backward)} />
					</Block>
				)}
			</div>
		</Scroll>
	);
}

function Block({ title, children }: { readonly title: string; readonly children: ReactElement }): ReactElement {
	return (
		<section className="block">
			<header>
				<h3>{title}</h3>
			</header>
			<div>{children}</div>
		</section>
	);
}
