/** Commands as notices word them: short, however many nodes they name. The recorded lines are not affected. Pure. */
import { assert } from "../errors.ts";
import { firstLine, oneLine } from "../events/preview.ts";
import type { Plan } from "../plan/plan.ts";
import { rateOfRequest, visitorRateText } from "../plan/visitor-rate.ts";
import { formatPreciseDuration } from "../time-text.ts";
import { parseCommand } from "./command-grammar.ts";
import { isImmediate } from "./command-rule.ts";
import { nodeName, verticesOf } from "./command-targets.ts";
import { withDisplayWords } from "./command-verbs.ts";
import { describeGroups } from "./descriptors/partition.ts";
import { parseLoggedCommand, parseLoggedRule } from "./logged-command.ts";

const lineCharsMax = 72;
const headCharsMax = 36;
/** Enough for "for 2s". */
const tailWordCount = 2;

/** A canonical line with the words of the menus, and without its middle if it is long. */
export function abridgedCommand(line: string, plan: Plan): string {
	const worded = withDisplayWords(line, plan);
	if (worded.length <= lineCharsMax) return worded;
	const head = worded.slice(0, worded.lastIndexOf(" ", headCharsMax));
	const tail = worded.slice(head.length).trim().split(" ").slice(-tailWordCount).join(" ");
	return oneLine(`${head} … ${tail}`, lineCharsMax);
}

/** The visitors a second that a line gives to a crowd; null for any other line. */
export function rateSetBy(line: string, plan: Plan): number | null {
	const command = parseLoggedCommand(line, plan, ["ask"]);
	return command?.kind === "ask" ? rateOfRequest(command.node, command.line, plan) : null;
}

/** Like `abridgedCommand`, but a line for a terminal as it was typed, and a spare or a load in the window's words. */
export function commandAsGiven(line: string, plan: Plan): string {
	const command = parseLoggedCommand(line, plan, ["ask", "restart"]);
	if (command?.kind === "ask" && plan.nodes[command.node]?.services.some(({ service }) => service === "shell"))
		return firstLine(command.line, lineCharsMax);
	const rate = rateSetBy(line, plan);
	if (rate !== null) return `send ${visitorRateText(rate)}`;
	if (command?.kind === "restart" && command.nodes.every((node) => plan.nodes[node]?.startsOff === true))
		return oneLine(`switch on ${command.nodes.map((node) => nodeName(node, plan)).join(" ")}`, lineCharsMax);
	return abridgedCommand(line, plan);
}

/** Confirms the canonical line of a user's command. */
export function commandNotice(line: string, plan: Plan): string {
	const rate = rateSetBy(line, plan);
	if (rate !== null) return `The crowd now sends ${visitorRateText(rate)}.`;
	const rule = parseLoggedRule(line, plan);
	if (rule?.template.kind === "skip") return "The lab’s planned faults are skipped. Undo brings them back.";
	if (rule?.template.kind === "ask" && isImmediate(rule)) {
		const { line: request } = rule.template;
		const action = plan.freePlay?.actions.find((candidate) => candidate.request === request);
		if (action !== undefined) return `${action.title}: the request was sent.`;
	}
	if (rule?.template.kind !== "partition" || !isImmediate(rule)) return abridgedCommand(line, plan);
	const { groups } = rule.template;
	// Only the kernel knows the nodes of a target such as the leader.
	if (groups.flat().some(({ standing }) => standing !== null)) return abridgedCommand(line, plan);
	const duration = rule.durationUs === null ? "" : ` for ${formatPreciseDuration(rule.durationUs)}`;
	const vertices = groups.map((group) => verticesOf(group));
	return `Partition${duration}: ${describeGroups(vertices, plan)}`;
}

/** Explains the `halt` line that the watchdog has recorded. */
export function watchdogNotice(line: string, plan: Plan): string {
	const command = parseCommand(line, plan);
	assert(command.kind === "halt", "the watchdog records only halt");
	const reason = command.reason === "hung" ? "its program did not respond" : "it used too much memory";
	return `The watchdog stopped ${nodeName(command.node, plan)} because ${reason}. The run is repeated up to this point.`;
}
