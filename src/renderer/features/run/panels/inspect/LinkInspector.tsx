/** Inspector for a link: its state, the detours round it and its current properties. */
import type { ReactElement } from "react";
import { linkStateOf } from "../../../../../drawing/node-state.ts";
import type { Detour } from "../../../../../shared/events/snapshot.ts";
import { planIndexOf } from "../../../../../shared/plan/plan-index.ts";
import { routeText } from "../../../../../shared/projection/routes.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { strings } from "../../../../strings.ts";
import { KeyValue } from "../../../../views/parts/KeyValue.tsx";
import { targetName } from "../../actions/targets.ts";
import { areMessagesKnown } from "../../state/run-state.ts";
import { directionStateText } from "../cluster-texts.ts";
import { LinkStateText } from "../Icons.tsx";
import { ActionButtons } from "./ActionButtons.tsx";
import { listLinkItems } from "./link-items.ts";
import { LatencySliders } from "./ValueSliders.tsx";

const labels = strings.inspect;

export function LinkInspector({ link }: { readonly link: number }): ReactElement | null {
	const run = useRun();
	const view = useRunState((state) => state.listed?.view.links[link]);
	const nodes = useRunState((state) => state.listed?.view.nodes);
	const hasMessages = useRunState(areMessagesKnown);
	const linkPlan = run.plan.links[link];
	if (view === undefined || linkPlan === undefined) return null;
	const forward = listLinkItems(linkPlan, view, "forward");
	const backward = listLinkItems(linkPlan, view, "backward");
	const stoppedEnds = [
		{ node: nodes?.[linkPlan.a], incoming: view.backward },
		{ node: nodes?.[linkPlan.b], incoming: view.forward },
	].flatMap(({ node, incoming }) => (node?.status === "down" && incoming === "up" ? [node.name] : []));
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
				<LatencySliders links={[link]} />
				<ActionButtons target={{ kind: "link", link }} />
				<KeyValue
					items={[
						{ key: labels.oneWay(a, b), value: directionStateText(view, "forward") },
						{ key: labels.oneWay(b, a), value: directionStateText(view, "backward") },
						{ key: labels.facts.dropped, value: hasMessages ? view.dropped.toLocaleString("en") : labels.notSaved },
					]}
				/>
				{stoppedEnds.map((name) => (
					<p key={name} className="soft">
						{labels.endDown(name)}
					</p>
				))}
				{view.detours !== undefined && <Detours detours={view.detours} />}
				<Block title={isSymmetric ? labels.bothWays : labels.oneWay(a, b)}>
					<KeyValue items={forward} />
				</Block>
				{!isSymmetric && (
					<Block title={labels.oneWay(b, a)}>
						<KeyValue items={backward} />
					</Block>
				)}
			</div>
		</Scroll>
	);
}

function Detours({ detours }: { readonly detours: readonly Detour[] }): ReactElement {
	const { plan } = useRun();
	return (
		<Block title={labels.detours}>
			<div>
				<p className="soft">{labels.detourHint}</p>
				{detours.map(({ direction, route, pairCount }) => (
					<p key={direction}>
						{routeText(plan, route)}
						{pairCount > 1 && <span className="soft"> {labels.morePairs(pairCount - 1)}</span>}
					</p>
				))}
			</div>
		</Block>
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
