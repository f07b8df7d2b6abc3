/** Captions for clients: their waiting requests, or whether these failed in the last whole second. Pure. */

import { type MeasuredService, mergeMeasures, requestSpansOf } from "../check/service-measures.ts";
import type { ClientRequests } from "../events/snapshot.ts";
import type { Flow } from "../events/traffic.ts";
import { bad, captionEach, good, plain, warning } from "./captions.ts";
import { clientsCaptionStrings } from "./strings.ts";
import { outlineTraffic, type ServiceWithTraffic } from "./traffic-outline.ts";
import type { Caption, CaptionSource } from "./view.ts";

const labels = clientsCaptionStrings;

export const clientCaptionsFor = (services: readonly (MeasuredService & ServiceWithTraffic)[]): CaptionSource => ({
	services: services.filter((service) => requestSpansOf([service]).length > 0).map(({ name }) => name),
	factNames: [],
	outline: (plan) => outlineTraffic(plan, services),
	// The rows of work show this.
	readForTimeline: () => ({ byNode: new Map() }),
	read(props) {
		const clients = (props.cluster?.nodes ?? []).flatMap(({ requests }, node) =>
			requests === undefined ? [] : [{ node, requests }],
		);
		const byNode = captionEach(clients, ({ node, requests }) => {
			const used = services.filter(({ name }) =>
				props.plan.nodes[node]?.services.some(({ service }) => service === name),
			);
			const flows = props.traffic?.flows.filter(({ from }) => from === node) ?? [];
			return describeClient(requests, requestNounOf(used), flows);
		});
		return { byNode };
	},
});

/** Null unless the client gets no answers: one is overdue, or it has had nothing but errors for a second. */
export function describeUnserved(requests: ClientRequests | undefined): Caption | null {
	if (requests === undefined) return null;
	const hasOnlyErrors = requests.failedPerSecond > 0 && requests.succeededPerSecond === 0;
	return hasOnlyErrors || requests.isOverdue ? describeTrouble(requests) : null;
}

function describeTrouble({ waiting, isOverdue, failedPerSecond }: ClientRequests): Caption | null {
	if (isOverdue && waiting >= failedPerSecond) return warning(labels.waiting(waiting));
	return failedPerSecond > 0 ? bad(labels.errors(failedPerSecond)) : null;
}

/** A caption has room for one word. */
function requestNounOf(services: readonly MeasuredService[]): string {
	const [span, other] = mergeMeasures(services).spans.filter(({ isRequest }) => isRequest);
	return span === undefined || other !== undefined || span.one.includes(" ") ? labels.request : span.one;
}

/** The flows are up to a second newer than the rates, and "every" or "no" must not contradict them. */
function describeClient(requests: ClientRequests, noun: string, flows: readonly Flow[]): Caption | null {
	const { waiting, succeededPerSecond } = requests;
	const trouble = describeTrouble(requests);
	const isAnyServed = succeededPerSecond > 0 || flows.some(({ servedCount }) => servedCount > 0);
	if (trouble !== null) return trouble.tone === "bad" && !isAnyServed ? bad(labels.allFail(noun)) : trouble;
	if (succeededPerSecond > 0 && flows.every(({ failedCount }) => failedCount === 0)) return good(labels.noErrors);
	return waiting > 0 ? plain(labels.waiting(waiting)) : null;
}
