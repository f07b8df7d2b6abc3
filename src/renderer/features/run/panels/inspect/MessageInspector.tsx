/** Inspector for a message in flight: route, arrival time, actions and, once its send event is in the log, its body. */
import { type ReactElement, useEffect, useState } from "react";
import { type PagedEvent, readEventPage } from "../../../../../contract/event-page.ts";
import { isCopy, isLost } from "../../../../../drawing/flights.ts";
import { decodeEventBody, dropText } from "../../../../../shared/projection/event-text.ts";
import { formatShortDuration, formatTimestamp } from "../../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import type { FlightView } from "../../../../state/contract-types.ts";
import { strings } from "../../../../strings.ts";
import { KeyValue, type KeyValueItem } from "../../../../views/parts/KeyValue.tsx";
import { targetName } from "../../actions/targets.ts";
import type { RunController } from "../../state/run-controller.ts";
import { isSameFlight } from "../../state/run-state.ts";
import { flightRouteTexts, flightStateOf } from "../cluster-texts.ts";
import { ActionButtons } from "./ActionButtons.tsx";
import { DataTree } from "./DataTree.tsx";
import { FoldedBlock } from "./FoldedBlock.tsx";

const labels = strings.inspect;
const searchedEventsMax = 2_000;

/** Searches backwards for the send event, from the time the message entered its current link. */
async function findSendEvent(
	run: RunController,
	{ from, sequence, enteredUs }: FlightView,
): Promise<PagedEvent | undefined> {
	const filter = {
		fromIndex: null,
		toIndex: null,
		fromUs: null,
		toUs: enteredUs,
		text: null,
		limit: searchedEventsMax,
		backwards: true,
	};
	const page = await run.queryLog("log.events", { ...filter, kinds: ["messageSent"], nodes: [from] });
	return page === undefined ? undefined : readEventPage(page).find(({ fields }) => fields.sequence === sequence);
}

/** @param nowUs null if the message is no longer in flight, which omits what was expected of it */
function timeItems(
	{ enteredUs, arrivesUs, fate, lostUs, waitsFor }: FlightView,
	nowUs: number | null,
	isLastLink: boolean,
): readonly KeyValueItem[] {
	const formatPastTime = (atUs: number): string =>
		nowUs === null || nowUs < atUs
			? formatTimestamp(atUs)
			: labels.pastTime(formatTimestamp(atUs), formatShortDuration(nowUs - atUs));
	const formatFutureTime = (atUs: number): string =>
		nowUs === null || nowUs > atUs
			? formatTimestamp(atUs)
			: labels.futureTime(formatTimestamp(atUs), formatShortDuration(atUs - nowUs));
	const entered = { key: labels.entered, value: formatPastTime(enteredUs) };
	// The two times are equal if it is not known when the message entered the link.
	if (lostUs !== null)
		return [...(enteredUs < lostUs ? [entered] : []), { key: labels.lostAt, value: formatPastTime(lostUs) }];
	if (nowUs === null) return [entered];
	if (fate === "lost") return [entered, { key: labels.lostLater, value: formatFutureTime(arrivesUs) }];
	const key = isLastLink ? labels.arrives : labels.reachesSwitch;
	if (waitsFor !== undefined) return [entered, { key, value: labels.waitsFor[waitsFor] }];
	return [entered, { key, value: arrivesUs < 0 ? labels.unknown : formatFutureTime(arrivesUs) }];
}

export function MessageInspector({ picked }: { readonly picked: FlightView }): ReactElement {
	const run = useRun();
	const liveFlight = useRunState((state) => state.listed?.flights.find((flight) => isSameFlight(flight, picked)));
	const [sendEvent, setSendEvent] = useState<PagedEvent | null>(null);
	useEffect(() => {
		let isCancelled = false;
		void findSendEvent(run, picked).then((event) => event !== undefined && !isCancelled && setSendEvent(event));
		return () => {
			isCancelled = true;
		};
	}, [run, picked]);
	const flight = liveFlight ?? picked;
	const view = useRunState(({ listed }) => listed?.view);
	const nowUs = view?.virtualUs ?? 0;
	const nameOfNode = (node: number): string => run.plan.nodes[node]?.name ?? "?";
	const body = sendEvent === null ? null : decodeEventBody(sendEvent, run.plan, run.bodies);
	const stateLabel =
		liveFlight === undefined ? labels.notInTransit : strings.workspace.flightStates[flightStateOf(liveFlight)];
	const route = view === undefined ? null : flightRouteTexts(run.plan, view, flight);
	const onward = route?.onward ?? null;
	const isMoving = liveFlight !== undefined && !isLost(liveFlight);
	return (
		<Scroll label={strings.side.inspect}>
			<div className="panel-body">
				<div className="inspect-head">
					<h2>{targetName(run, { kind: "message", flight })}</h2>
					<span className="chip">{stateLabel}</span>
					{flight.isReply && <span className="chip">{strings.workspace.reply}</span>}
					{isCopy(flight) && <span className="chip warning">{strings.topology.copy}</span>}
				</div>
				{liveFlight !== undefined && <ActionButtons target={{ kind: "message", flight: liveFlight }} />}
				<KeyValue
					items={[
						{ key: labels.from, value: nameOfNode(flight.from) },
						{ key: labels.to, value: nameOfNode(flight.to) },
						...(route === null ? [] : [{ key: labels.link, value: route.link }]),
						...(onward === null || !isMoving ? [] : [{ key: labels.onward, value: onward }]),
						...(flight.reason === undefined || (flight.lostUs === null && liveFlight === undefined)
							? []
							: [{ key: labels.lossReason, value: dropText(flight.reason) }]),
					]}
				/>
				<div>
					<FoldedBlock flag="isDetailsOpen" title={labels.times}>
						<KeyValue items={timeItems(flight, liveFlight === undefined ? null : nowUs, onward === null)} />
					</FoldedBlock>
					{body !== null && (
						<FoldedBlock flag="isContentOpen" title={labels.body}>
							<DataTree value={body} />
						</FoldedBlock>
					)}
				</div>
				{sendEvent !== null && (
					<div className="inspect-actions">
						<button
							type="button"
							className="button"
							onClick={() => run.selection.inspect({ kind: "event", index: sendEvent.index })}
						>
							{labels.showAllEvents}
						</button>
					</div>
				)}
			</div>
		</Scroll>
	);
}
