/** A command for a whole rack also names its spares, but does nothing to those that are off. Pure. */

import type { Plan } from "../plan/plan.ts";
import { hasSpares } from "../plan/spares.ts";
import { acceptedStatusesOf } from "./command.ts";
import { formatRule, isImmediate } from "./command-rule.ts";
import { verticesOf } from "./command-targets.ts";
import { parseLoggedRule } from "./logged-command.ts";

/**
 * The canonical line without the nodes that it passes over, for readers.
 * @param isOff at the time of the command. A line that acts later, or that names only such nodes, stays as it is.
 */
export function withoutOffSpares(line: string, plan: Plan, isOff: (node: number) => boolean): string {
	const rule = hasSpares(plan) ? parseLoggedRule(line, plan) : null;
	if (rule === null || !isImmediate(rule)) return line;
	const { template } = rule;
	if (!("nodes" in template) || acceptedStatusesOf(template.kind).includes("off")) return line;
	const nodes = template.nodes.map((target) => ({
		...target,
		vertices: target.vertices.filter((node) => !isOff(node)),
	}));
	return verticesOf(nodes).length === 0 ? line : formatRule({ ...rule, template: { ...template, nodes } }, plan);
}
