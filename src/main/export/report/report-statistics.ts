/** The report's tables of messages, nodes and links. */

import { drawingLabels } from "../../../drawing/labels.ts";
import { capitalise } from "../../../shared/check/check-sentence.ts";
import { countInTransit, type LinkView, linkDirections } from "../../../shared/events/snapshot.ts";
import { nodeNounOf } from "../../../shared/plan/node-noun.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { nodeStatusLabels } from "../../../shared/projection/common-labels.ts";
import { dropText } from "../../../shared/projection/event-text.ts";
import { routeText } from "../../../shared/projection/routes.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";
import type { ReportData } from "./report-data.ts";
import { htmlElement, section, table, text } from "./report-html.ts";

const numberCell = (value: number): string => `<td class="number">${formatThousands(value)}</td>`;
const numberColumn = (name: string): { readonly name: string; readonly isNumber: true } => ({ name, isNumber: true });

/** A session saved as a summary has no message events, so a count of 0 would be false. */
export const hasMessageEvents = ({ source }: Pick<ReportData, "source">): boolean => source.header.detail !== "summary";

function messageTables(data: ReportData): readonly string[] {
	if (!hasMessageEvents(data)) return [htmlElement("p", "The session does not contain the messages.", "shows")];
	const { messages, atUs, finalSnapshot } = data;
	const counts = finalSnapshot.view.messages;
	const rows = messages.rows.map(
		({ name, sent, delivered, lost }) =>
			`<tr><td><code>${text(name)}</code></td>${numberCell(sent)}${numberCell(delivered)}${numberCell(lost)}</tr>`,
	);
	const reasons = messages.reasons.map(
		({ reason, count }) => `<tr><td>${text(dropText(reason))}</td>${numberCell(count)}</tr>`,
	);
	const duplicates = counts.duplicated === 0 ? "" : ` Duplicates made by links: ${formatThousands(counts.duplicated)}.`;
	const columns = [{ name: "Message" }, numberColumn("Sent"), numberColumn("Delivered"), numberColumn("Lost")];
	return [
		table(columns, rows, "No messages were sent."),
		htmlElement(
			"p",
			`Messages in transit at ${formatAccountTime(atUs)}: ${formatThousands(countInTransit(counts))}.${duplicates}`,
		),
		reasons.length === 0 ? "" : table([{ name: "Reason for loss" }, numberColumn("Messages")], reasons, ""),
	];
}

function nodeTable(data: ReportData): string {
	const hasMessages = hasMessageEvents(data);
	const rows = data.finalSnapshot.view.nodes.map(({ name, role, status, crashes, messagesIn, messagesOut }) => {
		const numbers = hasMessages ? [crashes, messagesIn, messagesOut] : [crashes];
		return `<tr><td>${text(name)}</td><td>${text(role)}</td><td>${nodeStatusLabels[status]}</td>${numbers.map(numberCell).join("")}</tr>`;
	});
	const numberNames = hasMessages ? ["Crashes", "Messages in", "Messages out"] : ["Crashes"];
	const { one, many } = nodeNounOf(data.source.plan);
	const columns = [
		{ name: capitalise(one) },
		{ name: "Role" },
		{ name: "State at the end" },
		...numberNames.map(numberColumn),
	];
	return table(columns, rows, `There are no ${many}.`);
}

/** One row for each direction that no message can cross. */
function faultyDirectionRows(plan: Plan, view: LinkView, link: number): readonly string[] {
	const { a, b } = plan.links[link] as Plan["links"][number];
	return linkDirections.flatMap((direction) => {
		if (view[direction] === "up") return [];
		const detour = view.detours?.find((candidate) => candidate.direction === direction);
		const cells = [
			routeText(plan, direction === "forward" ? [a, b] : [b, a]),
			drawingLabels.linkStates[view[direction]],
			detour === undefined ? "none" : routeText(plan, detour.route),
		];
		return [`<tr>${cells.map((cell) => `<td>${text(cell)}</td>`).join("")}</tr>`];
	});
}

function linkTable({ source, finalSnapshot }: ReportData): string {
	const rows = finalSnapshot.view.links.flatMap((view, link) => faultyDirectionRows(source.plan, view, link));
	const columns = [{ name: "Link" }, { name: "State at the end" }, { name: "Detour" }];
	return table(columns, rows, "All links are up at the end.");
}

export function statisticsSection(data: ReportData): string {
	return section("Statistics", ...messageTables(data), nodeTable(data), linkTable(data));
}
