/**
 * Field names of message bodies, from the current version of the services. A session may come from other versions; a
 * body that does not match its shape is shown raw.
 */

import type { MessageShapes } from "../../shared/plan/body-shape.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { ServiceTables } from "../context.ts";

export function messageShapesOf(services: ServiceTables, { names }: Pick<Plan, "names">): MessageShapes {
	const allShapes: MessageShapes = Object.assign(
		{},
		...[...services.registry.values()].map(({ bodies }) => bodies ?? {}),
	);
	return Object.fromEntries(
		names.flatMap((name) => (Object.hasOwn(allShapes, name) ? [[name, allShapes[name] ?? {}] as const] : [])),
	);
}
