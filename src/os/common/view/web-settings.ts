/** What a lab's web servers call, for the drawings of all services in the web tier. Pure. */
import type { PlainValue } from "../../../shared/codec.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { readNames, readString } from "../../../shared/view/values.ts";
import { databaseDependency } from "../fact-names.ts";

export const webService = "web-server";

export const configOf = (node: Plan["nodes"][number] | undefined): PlainValue =>
	node?.services.find(({ service }) => service === webService)?.config ?? null;

export function listDependencyKeys(config: PlainValue): readonly string[] {
	const database = readString(config, "database", "none") === "none" ? [] : [databaseDependency];
	const required = [...readNames(config, "calls"), ...database, ...readNames(config, "queue")];
	return [...new Set([...required, ...readNames(config, "optionalCalls")])];
}

export const callsServices = (config: PlainValue): boolean =>
	readNames(config, "calls").length + readNames(config, "optionalCalls").length > 0;

const hasDependencies = ({ nodes }: Plan): boolean =>
	nodes.some((node) => listDependencyKeys(configOf(node)).length > 0);

/** Unless a server calls a service, a lab with one of these is about the cache, the queue or a failover. */
const otherSubjects = ["cache", "queue", "db-monitor"];

const hasOtherSubject = ({ nodes }: Plan): boolean =>
	nodes.some(({ services }) => services.some(({ service }) => otherSubjects.includes(service)));

export const isAboutCalls = (plan: Plan): boolean =>
	plan.nodes.map(configOf).some(callsServices) || (hasDependencies(plan) && !hasOtherSubject(plan));
