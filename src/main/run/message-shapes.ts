/**
 * Field names of message bodies, from the current version of the services. A session may come from other versions; a
 * body that does not match its shape is shown raw. Runs in the main process.
 */
import { registry } from "../../os/registry.ts";
import type { MessageShapes } from "../../shared/plan/body-shape.ts";
import type { Plan } from "../../shared/plan/plan.ts";

const allShapes: MessageShapes = Object.assign({}, ...[...registry.values()].map(({ bodies }) => bodies ?? {}));

export function messageShapesOf({ names }: Pick<Plan, "names">): MessageShapes {
	return Object.fromEntries(
		names.flatMap((name) => (Object.hasOwn(allShapes, name) ? [[name, allShapes[name] ?? {}] as const] : [])),
	);
}
