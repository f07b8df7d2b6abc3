/** Shared by the commands that read a session: opening it, and the options that select events. */

import { QuorateError } from "../../../shared/errors.ts";
import { type EventKind, eventKinds, eventSchema } from "../../../shared/events/event-schema.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { suggestionHint } from "../../../shared/text/nearest.ts";
import { parseDurationUs } from "../../../shared/units.ts";
import type { ExportFilter } from "../../export/source.ts";
import { completePlan } from "../../run/complete-plan.ts";
import { openSession, type Session } from "../../session-store/reader.ts";
import type { Terminal } from "../terminal.ts";

export interface ReadFlags {
	readonly salvage?: boolean;
	readonly branch?: string;
}

/** Opens a session for the duration of `use`. */
export async function withSession<Result>(
	path: string,
	flags: ReadFlags,
	terminal: Terminal,
	use: (session: Session) => Promise<Result> | Result,
): Promise<Result> {
	const session = openSession(path, {
		damaged: flags.salvage === true ? "prefix" : "refuse",
		completePlan,
	});
	try {
		if (session.problem !== null)
			terminal.note(`quorate: ${session.problem.message}\n  Only the undamaged part is used.`);
		return await use(session);
	} finally {
		session.close();
	}
}

/** @throws QuorateError `usage` if the session has no such branch */
export function parseBranch(session: Session, text: string | undefined): number {
	if (text === undefined) return 0;
	const branch = /^\d{1,6}$/.test(text) ? Number(text) : Number.NaN;
	if (session.branches.some((candidate) => candidate.branch === branch)) return branch;
	throw new QuorateError(
		"usage",
		`Branch not found: "${text}". Branches of ${session.path}: ${session.branches.map((existing) => existing.branch).join(", ")}`,
	);
}

export interface FilterFlags {
	readonly from?: string;
	readonly to?: string;
	readonly node?: readonly string[];
	readonly kind?: readonly string[];
}

/** An absent field matches every event. */
export type EventSelection = Pick<ExportFilter, "fromUs" | "toUs" | "nodes" | "kinds">;

const eventClasses = ["control", "network", "node"] as const;

function resolveKinds(term: string): readonly EventKind[] {
	if (eventClasses.some((className) => className === term))
		return eventKinds.filter((kind) => eventSchema[kind].class === term);
	const kind = eventKinds.find((candidate) => candidate.toLowerCase() === term.toLowerCase());
	if (kind === undefined)
		throw new QuorateError(
			"usage",
			`Unknown kind of event: "${term}"${suggestionHint(term, [...eventKinds, ...eventClasses])}`,
		);
	return [kind];
}

function resolveNodes(target: string, plan: Plan): readonly number[] {
	const nodes = planIndexOf(plan).nodesMatching(target);
	if (nodes.length === 0)
		throw new QuorateError(
			"usage",
			`Node not found: "${target}"${suggestionHint(target, planIndexOf(plan).nodeNames)}`,
		);
	return nodes;
}

function splitCommas(values: readonly string[]): readonly string[] {
	return values.flatMap((name) => name.split(",")).filter((name) => name !== "");
}

/** @throws QuorateError `usage` */
export function parseFilterFlags({ from, to, node = [], kind = [] }: FilterFlags, plan: Plan): EventSelection {
	const fromUs = from === undefined ? undefined : parseDurationUs(from);
	const toUs = to === undefined ? undefined : parseDurationUs(to);
	if (fromUs !== undefined && toUs !== undefined && toUs < fromUs)
		throw new QuorateError("usage", `--to ${to} is earlier than --from ${from}`);
	return {
		...(fromUs === undefined ? {} : { fromUs }),
		...(toUs === undefined ? {} : { toUs }),
		...(node.length === 0 ? {} : { nodes: new Set(splitCommas(node).flatMap((target) => resolveNodes(target, plan))) }),
		...(kind.length === 0 ? {} : { kinds: new Set(splitCommas(kind).flatMap(resolveKinds)) }),
	};
}
