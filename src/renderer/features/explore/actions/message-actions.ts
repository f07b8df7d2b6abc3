/** Actions for a message in flight. Pure. */
import { formatCommand } from "../../../../shared/command/command-grammar.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import type { FlightView } from "../../../state/contract-types.ts";
import { strings } from "../../../strings.ts";
import type { Action } from "./actions.ts";

const labels = strings.actions;

/** A lost message can only be inspected. */
export function messageActions(
	plan: Plan,
	{ from, sequence, fate }: Pick<FlightView, "from" | "sequence" | "fate">,
): readonly Action[] {
	const sender = plan.nodes[from]?.name ?? "";
	const delayCommand = (delayUs: number): string =>
		formatCommand({ kind: "delay", from, sequence, byUs: delayUs }, plan);
	const commands: readonly Action[] = [
		{
			id: "drop",
			label: labels.drop,
			icon: "cut",
			key: "x",
			line: formatCommand({ kind: "drop", from, sequence }, plan),
		},
		{ id: "delay", label: labels.delayOf("200 ms"), icon: "delay", key: "z", line: delayCommand(200_000) },
		{ id: "delay2s", label: labels.delayOf("2 s"), icon: "delay", line: delayCommand(2_000_000) },
		{ id: "delayBy", label: labels.delayBy, icon: "command", commandPrefix: `delay ${sender}#${sequence} ` },
	];
	return [
		...(fate === "lost" ? [] : commands),
		{ id: "inspect", label: labels.inspect, icon: "inspect", key: "Enter", hasSeparator: fate !== "lost" },
		{ id: "trace", label: labels.traceMessage, icon: "events" },
	];
}
