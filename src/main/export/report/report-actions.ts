/** "What I did": the student's settings and commands, in a few lines. The folded sections list them all. */

import { readableLine } from "../../../shared/batch/cause-text.ts";
import { commandClause } from "../../../shared/command/command-sentence.ts";
import { nodeName } from "../../../shared/command/command-targets.ts";
import { parseLoggedCommand } from "../../../shared/command/logged-command.ts";
import { nullOnError } from "../../../shared/errors.ts";
import { listText, quoted } from "../../../shared/narration/turning-point-text.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { pluralise } from "../../../shared/plural.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import type { ReportData } from "./report-data.ts";
import type { GivenCommands } from "./report-history.ts";
import { htmlElement, section, text } from "./report-html.ts";
import { settingsSentences } from "./report-settings.ts";

const clauseCharsMax = 140;
/** A list of commands ends with the one that reaches this length. */
const listChars = { full: 170, brief: 50 };

/** "web-1 crashes", or else the line in quotation marks. */
export function commandWords(line: string, plan: Plan, switchedOn: readonly number[] = []): string {
	const ask = parseLoggedCommand(line, plan, ["ask"]);
	if (ask !== null) return `${nodeName(ask.node, plan)} gets the command ${quoted(ask.line)}`;
	// A file can contain an invalid line.
	const clause = nullOnError(() => commandClause(line, plan, switchedOn));
	if (clause !== null && clause.length <= clauseCharsMax) return clause;
	return quoted(readableLine(line), clauseCharsMax);
}

function commandList({ first, count }: GivenCommands, plan: Plan, charsWanted: number): string {
	const items: string[] = [];
	let charCount = 0;
	for (const { atUs, line, switchedOn } of first) {
		if (charCount >= charsWanted && count > items.length + 1) break;
		const [time, words] = [formatAccountTime(atUs), commandWords(line, plan, switchedOn)];
		charCount += time.length + words.length;
		items.push(`<b>${time}:</b> ${text(words)}.`);
	}
	const rest = count > items.length ? [`${pluralise(count - items.length, "more command")} followed.`] : [];
	return [...items, ...rest].join(" ");
}

export function actionsSection({ source, branch, history, programs: own, filter, atUs }: ReportData): string {
	const { plan, labText } = source;
	const [scenario, user] = [history.givenBy("scenario"), history.givenBy("user")];
	const programs = [...(plan.programs ?? []).map(({ entry }) => entry), ...own.mainNames];
	const scenarioChars = user.count === 0 ? listChars.full : listChars.brief;
	const until = filter.toUs === undefined ? "" : ` until ${formatAccountTime(atUs)}`;
	const hasScenario = scenario.count + scenario.typedCount > 0;
	const commandNoun = user.typedCount > 0 ? "other command" : "command";
	const sentences = [
		labText !== undefined && text(nullOnError(() => settingsSentences({ plan, labText })) ?? ""),
		programs.length > 0 && text(`I ran ${listText(programs, "programs")}.`),
		hasScenario && `I played the lab's scenario. ${commandList(scenario, plan, scenarioChars)}`.trimEnd(),
		branch.parent >= 0 && `This is a branch that I started at ${formatAccountTime(branch.forkUs)}.`,
		user.typedCount > 0 && `I typed ${pluralise(user.typedCount, "line")} in the terminal.`,
		user.count > 0 && `I gave ${pluralise(user.count, commandNoun)}. ${commandList(user, plan, listChars.full)}`,
		!hasScenario && user.count + user.typedCount === 0 && `I let the lab run${until} without giving any commands.`,
		plan.hiddenFaults !== undefined && `The run has ${pluralise(plan.hiddenFaults.length, "hidden fault")}.`,
	];
	return section("What I did", htmlElement("p", sentences.filter(Boolean).join(" ")));
}
