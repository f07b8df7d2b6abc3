/** Settings of `broadcast`. */
import type { PlainValue } from "../../shared/codec.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { readSettings } from "../common/config/read-settings.ts";
import { type DeliveryOrder, deliveryOrders } from "./delivery.ts";

export interface BroadcastConfig {
	readonly order: DeliveryOrder;
	/** Number of questions that the member posts by itself. */
	readonly posts: number;
	/** Mean time between two questions, exponential. */
	readonly periodUs: number;
	/** Probability that the member answers a question. */
	readonly answerRatio: number;
}

export const broadcastSettings = [
	{
		key: "order",
		label: "Order",
		help: "The order of delivery.",
		type: {
			kind: "choice",
			choices: deliveryOrders,
			labels: { fifo: "the order of each sender", plain: "as messages arrive" },
		},
		default: "causal",
		isBasic: true,
	},
	{
		key: "posts",
		label: "Questions",
		help: "The questions that each member sends.",
		type: { kind: "integer", from: 0, to: 100_000, unit: "questions" },
		default: 20,
		isBasic: true,
	},
	{
		key: "period",
		label: "Time between questions",
		help: "The mean time between two questions.",
		type: { kind: "duration", from: "1us", to: "1h" },
		default: "200ms",
		isBasic: true,
	},
	{
		key: "answerRatio",
		label: "Share of answers",
		help: "The probability that a member answers a question.",
		type: { kind: "number", from: 0, to: 1 },
		default: 0.5,
	},
] as const satisfies readonly Setting[];

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readBroadcastConfig(config: PlainValue): BroadcastConfig {
	const { values } = readSettings("broadcast", broadcastSettings, config);
	return {
		order: values.order,
		posts: values.posts,
		periodUs: values.period,
		answerRatio: values.answerRatio,
	};
}
