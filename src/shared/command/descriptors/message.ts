/** Faults of a single in-flight message. Pure. */
import type { Plan } from "../../plan/plan.ts";
import { planIndexOf } from "../../plan/plan-index.ts";
import type { Cursor } from "../../text/scanner.ts";
import { formatPreciseDuration } from "../../time-text.ts";
import { formatDurationUs, tryParseDurationUs } from "../../units.ts";
import { checkRange, int32Max } from "../command-targets.ts";
import { type CommandDescriptor, type NoArguments, noArguments, type TypedTargets } from "../descriptor.ts";
import { delayUsMax } from "../link-properties.ts";

/** Parses a message id such as `client-1#42`. */
function takeMessage(cursor: Cursor, plan: Plan): TypedTargets["message"] {
	const expected = "a message as its sender and number, such as client-1#42";
	const token = cursor.expectWord(expected);
	const match = /^([^#]+)#([1-9]\d{0,9})$/.exec(token.text);
	const name = match?.[1];
	const sequence = Number(match?.[2]);
	if (name === undefined || !(sequence <= int32Max)) cursor.fail(token, expected);
	const senders = planIndexOf(plan).nodesMatching(name);
	if (senders.length !== 1)
		cursor.fail({ ...token, text: name }, "the sender's name before #", planIndexOf(plan).nodeNames);
	return { from: senders[0] as number, sequence };
}

const drop: CommandDescriptor<"message", NoArguments> = {
	target: "message",
	help: "Loses one message in transit, with all its copies: here, message 42 of client-1.",
	grammar: { verb: "drop", ...noArguments, examples: ["client-1#42"], parse: takeMessage },
	inverse: null,
	describe: (message) => `${message} is lost`,
	events: {},
	menu: {
		section: "flow",
		message: ({ from, sequence }) => [
			{ id: "drop", label: "Drop message", icon: "cut", key: "x", command: { from, sequence } },
		],
	},
};

const delay: CommandDescriptor<"message", { readonly byUs: number }> = {
	target: "message",
	help: "Delays one message in transit, with all its copies.",
	grammar: {
		verb: "delay",
		examples: ["client-1#42 5ms"],
		parse(cursor, plan) {
			const message = takeMessage(cursor, plan);
			const token = cursor.peek();
			const byUs = cursor.expectQuantity(tryParseDurationUs, "a duration such as 5ms");
			checkRange(cursor, token, byUs, { min: 1, max: delayUsMax, rangeText: "at least 1us and at most a day" });
			return { ...message, byUs };
		},
		format: ({ byUs }) => formatDurationUs(byUs),
		complete: () => [],
	},
	inverse: null,
	describe: (message, { byUs }) => `${message} is delayed by ${formatPreciseDuration(byUs)}`,
	events: {},
	menu: {
		section: "flow",
		message: ({ from, sequence, name }) => [
			{ id: "delay", label: "Delay by 200 ms", icon: "delay", key: "z", command: { from, sequence, byUs: 200_000 } },
			{ id: "delay2s", label: "Delay by 2 s", icon: "delay", command: { from, sequence, byUs: 2_000_000 } },
			{ id: "delayBy", label: "Delay by…", icon: "command", prompt: name },
		],
	},
};

export const messageCommands = { drop, delay };
