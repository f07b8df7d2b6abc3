/** The measures that a lab's services have, each as a check to start from. Pure. */

import { type AnchorKeyword, canHitLeader, type Operator } from "../shared/check/check.ts";
import { everyNode } from "../shared/check/check-choices.ts";
import {
	type CheckForm,
	checkForm,
	type FormTime,
	formatCheckForm,
	isNodeEvent,
	leaderOf,
} from "../shared/check/check-form.ts";
import { capitalise, valueTitle } from "../shared/check/check-sentence.ts";
import { mergeMeasures, type ServiceMilestone, type ServiceSpan } from "../shared/check/service-measures.ts";
import { mentionsVerb } from "../shared/command/written-line.ts";
import { runsWith } from "../shared/lab/service-needs.ts";
import type { Plan } from "../shared/plan/plan.ts";
import { measuresOf } from "../shared/program/measures.ts";
import type { Program } from "../shared/program/program.ts";
import { canLead } from "./clusters.ts";
import type { Catalogue } from "./model.ts";

export interface OfferedMeasure {
	readonly label: string;
	readonly form: CheckForm;
}

const limited = (operator: Operator, limit: string): Pick<CheckForm, "comparison"> => ({
	comparison: { operator, limit },
});

const generalMeasures: readonly OfferedMeasure[] = [
	{ label: "Load of nodes", form: checkForm("load", limited("<=", "80%")) },
	{ label: "Lost messages", form: checkForm("dropped", limited("==", "0")) },
	{ label: "Delivered messages", form: checkForm("delivered", limited(">=", "1")) },
	{ label: "Sent messages", form: checkForm("sent", limited("<=", "10000")) },
	{ label: "Requests to nodes", form: checkForm("requests", limited(">=", "1")) },
	{ label: "Crashes", form: checkForm("crashes", limited("==", "0")) },
	{ label: "Program errors", form: checkForm("programErrors", limited("==", "0")) },
];

/** The faults from which a time can be counted. Each is also the verb of its command. */
const faultEvents: readonly AnchorKeyword[] = ["crash", "partition", "cut", "pause"];

interface OfferingLab {
	readonly nodes: Plan["nodes"];
	/** Only those that the nodes run. */
	readonly services: Catalogue;
	readonly scenario: readonly string[];
}

/** The leader that a milestone replaces. Only a lab with several kinds of leaders needs the names of the candidates. */
function leaderBefore(milestone: ServiceMilestone, { nodes, services }: OfferingLab): string {
	const kinds = mergeMeasures(services).milestones.filter(({ isSuccession }) => isSuccession);
	if (kinds.length === 1 && services.filter(canLead).length <= 1) return leaderOf(everyNode);
	const publishers = services
		.filter(({ measures }) => measures?.milestones?.includes(milestone))
		.map(({ name }) => name);
	const candidates = nodes.filter((node) => node.services.some(({ service }) => publishers.includes(service)));
	return leaderOf(candidates.map(({ name }) => name).join(" "));
}

/** The time to a milestone from each kind of fault in the scenario, and then from the start. */
function timeMeasures(milestone: ServiceMilestone, lab: OfferingLab): readonly OfferedMeasure[] {
	const { name, occurrence, isSuccession } = milestone;
	const victim = (event: AnchorKeyword): string =>
		isSuccession && canHitLeader(event) ? leaderBefore(milestone, lab) : everyNode;
	const faults = faultEvents
		.filter((event) => lab.scenario.some((line) => mentionsVerb(line, event)))
		.map((event): FormTime => ({ kind: "event", event, nodes: isNodeEvent(event) ? [victim(event)] : [], offset: "" }));
	return [...faults, null].map((from) => {
		const value = checkForm("time", { name, statistic: occurrence, from });
		return { label: valueTitle(formatCheckForm(value), lab.services), form: { ...value, ...limited("<=", "2s") } };
	});
}

/**
 * Those of the lab's services first, then those that every lab has.
 * @param scenario the lab's commands, as written
 */
export function offeredMeasures(
	{ nodes, programs }: Pick<Plan, "nodes"> & { readonly programs?: readonly Pick<Program, "measures">[] },
	catalogue: Catalogue,
	scenario: readonly string[] = [],
): readonly OfferedMeasure[] {
	const used = new Set(nodes.flatMap(({ services }) => services.map(({ service }) => service)));
	const services = catalogue.filter(({ name }) => used.has(name));
	const recorded = mergeMeasures(services);
	const isRecorded = (span: ServiceSpan): boolean =>
		services.some(
			({ name, measures }) => measures?.spans?.includes(span) && nodes.some((node) => runsWith(node, name, span)),
		);
	const spans = recorded.spans.filter(isRecorded).flatMap(({ name, many, canFail }) => [
		...(canFail ? [{ label: `Failed ${many}`, form: checkForm("errors", { name, ...limited("==", "0") }) }] : []),
		{
			label: `Time limit for ${many}`,
			form: checkForm("answered", { name, statistic: "100%", ...limited("<=", "1s") }),
		},
		{
			label: `Duration of finished ${many}`,
			form: checkForm("duration", { name, statistic: "p99", ...limited("<=", "1s") }),
		},
		{ label: `Successful ${many} per second`, form: checkForm("throughput", { name, ...limited(">=", "1") }) },
	]);
	const own = measuresOf(programs).map((name) => ({ name, noun: `value of ${name}` }));
	const measurements = [...own, ...recorded.measurements].map(({ name, noun }) => ({
		label: capitalise(noun),
		form: checkForm("reported", { name, statistic: "highest", ...limited("<=", "10") }),
	}));
	const states = used.has("pair")
		? [{ label: "Active servers at one time", form: checkForm("activeServers", limited("<=", "1")) }]
		: [];
	const times = recorded.milestones.flatMap((milestone) => timeMeasures(milestone, { nodes, services, scenario }));
	return [...times, ...spans, ...states, ...measurements, ...generalMeasures];
}
