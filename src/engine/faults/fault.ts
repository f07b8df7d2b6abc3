/** A fault of a search with its parsed command. Journals and reports hold only its line. Pure. */
import type { Command, CommandTemplate } from "../../shared/command/command.ts";
import { parseRule } from "../../shared/command/command-rule.ts";
import { nodeName } from "../../shared/command/command-targets.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { WrittenFault } from "../../shared/search/fault-kinds.ts";

export interface Fault extends WrittenFault {
	/** What `line` means. Code reads this, and never the line. */
	readonly command: CommandTemplate;
}

export type MessageCommand = Extract<Command, { readonly kind: "drop" | "delay" }>;

export interface MessageFault extends Fault {
	readonly command: MessageCommand;
}

export const isMessageCommand = (command: CommandTemplate): command is MessageCommand =>
	command.kind === "drop" || command.kind === "delay";

export const isMessageFault = (fault: Fault): fault is MessageFault => isMessageCommand(fault.command);

/** Keeps the spelling of the line. @throws GrammarError `command-invalid` */
export function parseFault(written: WrittenFault, plan: Plan): Fault {
	return { ...written, command: parseRule(written.line, plan).template };
}

export const toWrittenFault = ({ command: _command, ...written }: Fault): WrittenFault => written;

/** Unlike the canonical line, it has a delay in milliseconds however long that is, as saved searches do. */
export function messageFaultLine(command: MessageCommand, plan: Plan): string {
	const message = `${nodeName(command.from, plan)}#${command.sequence}`;
	return command.kind === "drop" ? `drop ${message}` : `delay ${message} ${command.byUs / 1_000}ms`;
}
