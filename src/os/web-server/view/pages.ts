/** How to count the pages that a server has sent with and without an optional part. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { readNames } from "../../../shared/view/values.ts";
import { configOf, listDependencyKeys } from "../../common/view/web-settings.ts";

export interface OptionalPart {
	readonly server: string;
	readonly service: string;
}

/** The first server whose only dependency is optional. Each of its calls ends in one page, whatever the result. */
export function findOptionalPart({ nodes }: Plan): OptionalPart | undefined {
	for (const node of nodes) {
		const [service] = readNames(configOf(node), "optionalCalls");
		if (service !== undefined && listDependencyKeys(configOf(node)).length === 1) return { server: node.name, service };
	}
	return undefined;
}

/** The complete pages per second, and the number of the others. */
export function listPageExpressions({ server }: OptionalPart): string[] {
	return [`throughput of web.call at ${server}`, `errors of web.call at ${server}`];
}
