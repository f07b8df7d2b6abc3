/** The recent reads and writes of a store's clients, as the bars of a history. Pure. */
import { answerReceived, requestSent } from "../../../os/store/fact-names.ts";
import type { CallHistory, HistoryCall } from "../../../shared/check/call-history.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { historyStrings as labels } from "./lesson-strings.ts";

/** Longer periods leave no room for the labels. */
const periodUsMax = 8_000_000;
const periodUsMin = 4_000_000;

export function readHistory(props: Pick<ViewProps, "plan" | "atUs" | "facts" | "nameOf">): CallHistory {
	const answers = new Map(
		selectFacts(props, answerReceived).map((entry) => [`${entry.node} ${entry.value.id}`, entry]),
	);
	const requests = selectFacts(props, requestSent).filter(({ atUs }) => atUs >= props.atUs - periodUsMax);
	const calls = requests.map(({ node, atUs, value: { id, operation } }): HistoryCall => {
		const answer = answers.get(`${node} ${id}`);
		return {
			client: props.plan.nodes[node]?.name ?? "",
			label: operation.kind === "read" ? labels.read(answer?.value.value) : labels.write(operation.value),
			calledUs: atUs,
			answeredUs: answer?.atUs ?? null,
			isConflicting: false,
		};
	});
	const fromUs = calls[0]?.calledUs ?? 0;
	const key = requests[0]?.value.key ?? "";
	return { key, fromUs, toUs: Math.max(props.atUs, fromUs + periodUsMin), calls, omittedCount: 0 };
}
