/** Hook for the arrow from the server that sent a laptop its file. No fact names that server, so the log is read. */
import { readEventPage } from "../../../contract/event-page.ts";
import { fileUseOf, readLaptops, shellFacts } from "../../../os/shell/view/model.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Arrow } from "../../../shared/view/shelves.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { type LogQuery, useLogQuery } from "../drawing/use-log-query.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import { lessonFilesStrings as labels } from "./lesson-strings.ts";

const filter = { kinds: ["messageDelivered" as const], messageNames: ["files.read"], text: null };
/** The latest reply is among these, although the laptop's requests match too. */
const eventsMax = 20;

const lastReplyQuery: LogQuery<{ readonly from: number; readonly atUs: number } | null> = {
	refreshIntervalMs: 500,
	isExactWhilePaused: true,
	async read(run, toUs, signal) {
		const [laptop] = nodesWith(run.plan, "shell");
		if (laptop === undefined) return null;
		const range = { fromUs: 0, toUs, fromIndex: null, toIndex: null, nodes: [laptop], backwards: true };
		const page = await run.queryLog("log.events", { ...range, ...filter, limit: eventsMax }, signal);
		if (page === undefined) return undefined;
		const replies = readEventPage(page).filter(({ node }) => node === laptop);
		const [last] = replies.sort((a, b) => b.index - a.index);
		return last === undefined ? null : { from: Number(last.fields.from), atUs: last.atUs };
	},
};

/** Empty unless the laptop's latest command has opened a file. Of several blocks, it would show only the last. */
export function useSenderArrows(run: RunController): readonly Arrow[] {
	const reply = useLogQuery(run, lastReplyQuery);
	const [laptop] = readLaptops(useViewProps(run, shellFacts));
	const line = laptop?.history.at(-1);
	if (!reply || laptop === undefined || !line?.ok || fileUseOf(line)?.word !== "open") return [];
	if (reply.atUs < line.atUs - line.durationUs) return [];
	const description = labels.sentBy(run.plan.nodes[reply.from]?.name ?? "");
	return [
		{ from: { node: reply.from }, to: { node: laptop.node }, kind: "transfer", legend: labels.sent, description },
	];
}
