/** The measures that a lab's services have, each as a check to start from. Pure. */
import type { Plan } from "../plan/plan.ts";
import type { Operator } from "./check.ts";
import { type CheckForm, checkForm } from "./check-form.ts";
import { serviceMeasurements, serviceSpans } from "./service-measures.ts";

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

/** Those of the lab's services first, then those that every lab has. */
export function offeredMeasures({ nodes }: Pick<Plan, "nodes">): readonly OfferedMeasure[] {
	const used = new Set(nodes.flatMap(({ services }) => services.map(({ service }) => service)));
	const isRecorded = ({ services }: { readonly services: readonly string[] }): boolean =>
		services.some((service) => used.has(service));
	const spans = serviceSpans.filter(isRecorded).flatMap(({ name, many, canFail }) => [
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
	const measurements = serviceMeasurements.filter(isRecorded).map(({ name, noun }) => ({
		label: noun.charAt(0).toUpperCase() + noun.slice(1),
		form: checkForm("reported", { name, statistic: "highest", ...limited("<=", "10") }),
	}));
	const states = used.has("pair")
		? [{ label: "Active servers at one time", form: checkForm("activeServers", limited("<=", "1")) }]
		: [];
	return [...spans, ...states, ...measurements, ...generalMeasures];
}
