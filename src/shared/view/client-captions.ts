/** Captions for clients: their waiting requests, or their errors or answers in the last whole second. Pure. */

import { type MeasuredService, requestSpansOf } from "../check/service-measures.ts";
import type { ClientRequests } from "../events/snapshot.ts";
import { bad, captionEach, plain, warning } from "./captions.ts";
import { clientsCaptionStrings } from "./strings.ts";
import { outlineTraffic, type ServiceWithTraffic } from "./traffic-outline.ts";
import type { Caption, CaptionSource } from "./view.ts";

const labels = clientsCaptionStrings;

export const clientCaptionsFor = (services: readonly (MeasuredService & ServiceWithTraffic)[]): CaptionSource => ({
	services: services.filter((service) => requestSpansOf([service]).length > 0).map(({ name }) => name),
	factNames: [],
	outline: (plan) => outlineTraffic(plan, services),
	read(props) {
		const clients = (props.cluster?.nodes ?? []).flatMap(({ requests }, node) =>
			requests === undefined ? [] : [{ node, requests }],
		);
		return { byNode: captionEach(clients, ({ requests }) => describeRequests(requests)) };
	},
});

/** Null unless the client gets no answers: one is overdue, or it has had nothing but errors for a second. */
export function describeUnserved(requests: ClientRequests | undefined): Caption | null {
	if (requests === undefined) return null;
	const hasOnlyErrors = requests.failedPerSecond > 0 && requests.succeededPerSecond === 0;
	return hasOnlyErrors || requests.isOverdue ? describeRequests(requests) : null;
}

function describeRequests(requests: ClientRequests): Caption | null {
	const { waiting, isOverdue, succeededPerSecond, failedPerSecond } = requests;
	if (isOverdue && waiting >= failedPerSecond) return warning(labels.waiting(waiting));
	if (failedPerSecond > 0) return bad(labels.errors(failedPerSecond));
	if (succeededPerSecond > 0) return plain(labels.rate(succeededPerSecond));
	return waiting > 0 ? plain(labels.waiting(waiting)) : null;
}
