/** The lanes of the one computer in a timeline: the commands on the laptop, and the tasks on the machines. Pure. */
import { firstLine } from "../../../../shared/events/preview.ts";
import { planIndexOf } from "../../../../shared/plan/plan-index.ts";
import { selectMemoryFacts, type TypedEntry } from "../../../../shared/view/members.ts";
import type { ActivityEdgeTest, Caption, CaptionProps, Captions } from "../../../../shared/view/view.ts";
import { coreUsed } from "../../../jobs/fact-names.ts";
import { lineTyped } from "../../fact-names.ts";
import { computerStrings } from "./strings.ts";
import type { TaskEntry } from "./tasks.ts";

const labels = computerStrings.timeline;
const lineCharsMax = 40;

export const activityEdges = new Map<string, ActivityEdgeTest>([
	[lineTyped, ({ printed, isResult }) => (printed === undefined && isResult !== true ? "required" : null)],
	[coreUsed, ({ gone, elapsedUs }) => (gone === true || elapsedUs === 0 ? "optional" : null)],
]);

function describeLine({ key, value: { line, word = line } }: TypedEntry<typeof lineTyped>): Caption {
	return { text: firstLine(line, lineCharsMax), summary: word, tone: "plain", activity: { kind: "command", id: key } };
}

function describeTasks({ plan }: CaptionProps, cores: readonly TaskEntry[]): Caption {
	const programs = [...new Set(cores.map(({ value }) => value.own?.file ?? value.program))].sort().join(" + ");
	const origins = cores.flatMap(({ value: { origin } }) => (origin?.reason === "takeover" ? origin.from : []));
	const names = [...new Set(origins)].sort();
	const common = { summary: labels.busy, tone: "good" } as const;
	if (names.length === 0) return { ...common, text: programs, activity: { kind: "task" } };
	const from = names.flatMap((name) => planIndexOf(plan).vertexOf(name) ?? []);
	return { ...common, text: labels.takenOver(programs, names), activity: { kind: "takeover", from } };
}

export function readTimeline(props: CaptionProps): Pick<Captions, "byNode" | "fill"> {
	const commands = selectMemoryFacts(props, lineTyped)
		.filter(({ value }) => value.state === "running" && value.isResult !== true)
		.map((entry) => [entry.node, describeLine(entry)] as const);
	const tasks = [...Map.groupBy(selectMemoryFacts(props, coreUsed), ({ node }) => node)].map(
		([node, cores]) => [node, describeTasks(props, cores)] as const,
	);
	const byNode = new Map([...tasks, ...commands]);
	return { byNode, fill: { nodes: [...byNode.keys()], legend: [] } };
}
