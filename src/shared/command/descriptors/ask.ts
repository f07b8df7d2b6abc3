/** The command that sends a user's request to a node's service. Pure. */

import { formatRateRequest, labVisitorRate, visitorRateText } from "../../plan/visitor-rate.ts";
import { shellTextLengthMax } from "../../shell/parse.ts";
import { formatThousands } from "../../units.ts";
import { type AttachmentClause, formatAttachmentClause, peekAttachmentClause } from "../attachment-clause.ts";
import { takeTarget } from "../command-targets.ts";
import type { CommandDescriptor, FaultCondition, FaultContexts, MenuItem } from "../descriptor.ts";

const undrainButton = { label: "Stop draining", icon: "play" } as const;
const undrain = { button: undrainButton, ending: { line: "undrain" } };

const drainConditions = {
	draining: { one: "is draining: it asks for no new requests", many: "are draining", repair: undrain },
	drained: { one: "is drained: no balancer sends it requests", many: "are drained", repair: undrain },
};

function findChanges({
	plan,
	node,
	view,
}: FaultContexts["node"]): readonly FaultCondition<{ readonly line: string }>[] {
	const { drain, visitorRate } = view;
	const drains = drain === undefined ? [] : [drainConditions[drain]];
	const labRate = labVisitorRate(plan, node);
	if (visitorRate === undefined || labRate === undefined || visitorRate === labRate) return drains;
	const visitors = visitorRateText(visitorRate);
	const repair = {
		button: { label: "Reset load", icon: "heal" },
		ending: { line: formatRateRequest(labRate) },
	} as const;
	return [...drains, { one: `sends ${visitors}`, many: `send ${visitors}`, repair }];
}

/** A paused server has not yet answered its last command, so the menu offers both. */
const serverMenu = (node: number, names: string): MenuItem<{ readonly node: number; readonly line: string }> => ({
	id: "askMenu",
	label: "Ask",
	icon: "ask",
	items: [
		{ id: "drain", label: "Drain server", icon: "pause", command: { node, line: "drain" } },
		{ id: "undrain", ...undrainButton, command: { node, line: "undrain" } },
		{ id: "ask", label: "Other request…", icon: "ask", prompt: names },
	],
});

export const ask: CommandDescriptor<"node", { readonly line: string } & AttachmentClause> = {
	target: "node",
	help: "Sends a question to the services of the node.",
	grammar: {
		verb: "ask",
		examples: ['client-1 "save budget.pdf"'],
		parse(cursor, plan) {
			const node = takeTarget(cursor, plan);
			const token = cursor.peek();
			if (token.kind === "end") cursor.fail(token, 'what to ask, such as "save budget.pdf"');
			const clause = token.kind === "text" ? peekAttachmentClause(cursor) : undefined;
			const isQuoted = token.kind === "text" && cursor.peek(1).kind === "end";
			while (cursor.peek().kind !== "end") cursor.next();
			// Unquoted, the rest of the line is the request, as in a shell.
			const line = isQuoted || clause !== undefined ? token.text : cursor.line.slice(token.at).trim();
			if (line.length > shellTextLengthMax)
				cursor.failAt(token.at, `the request is longer than ${formatThousands(shellTextLengthMax)} characters`);
			return { node, line, ...clause };
		},
		format: (command) => JSON.stringify(command.line) + formatAttachmentClause(command),
		complete: () => [],
	},
	inverse: null,
	active: { node: findChanges },
	precondition: {
		statuses: ["up", "paused"],
		reasonForOne: (name, status) => `${name} is ${status} and cannot answer`,
		reasonForMany: "none is running",
	},
	describe: () => null,
	events: {},
	menu: {
		section: "ask",
		node: ({ plan, node, names }) => [
			plan.nodes[node]?.services.some(({ service }) => service === "web-server")
				? serverMenu(node, names)
				: { id: "ask", label: "Ask…", icon: "ask", prompt: names },
		],
	},
};
