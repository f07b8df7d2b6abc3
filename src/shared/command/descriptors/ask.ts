/** The command that sends a user's request to a node's service. Pure. */
import { takeTarget } from "../command-targets.ts";
import type { CommandDescriptor } from "../descriptor.ts";

export const ask: CommandDescriptor<"node", { readonly line: string }> = {
	target: "node",
	grammar: {
		verb: "ask",
		examples: ['client-1 "save budget.pdf"'],
		parse(cursor, plan) {
			const node = takeTarget(cursor, plan);
			const token = cursor.peek();
			if (token.kind === "end") cursor.fail(token, 'what to ask, such as "save budget.pdf"');
			const isQuoted = token.kind === "text" && cursor.peek(1).kind === "end";
			while (cursor.peek().kind !== "end") cursor.next();
			// Unquoted, the rest of the line is the request, as in a shell.
			return { node, line: isQuoted ? token.text : cursor.line.slice(token.at).trim() };
		},
		format: ({ line }) => JSON.stringify(line),
		complete: () => [],
	},
	inverse: null,
	precondition: {
		statuses: ["up", "paused"],
		reasonForOne: (name, status) => `${name} is ${status} and cannot answer`,
		reasonForMany: "none is running",
	},
	describe: () => null,
	events: {},
	menu: { section: "ask", node: ({ names }) => [{ id: "ask", label: "Ask…", icon: "ask", prompt: names }] },
};
