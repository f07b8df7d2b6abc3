/** The work of a broadcast group: the delivery of each message to each running node, by its sender. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import { Deliveries, deliveryWording } from "../common/group/deliveries.ts";
import { configOf } from "../common/work.ts";
import { broadcastMessage } from "./broadcast.ts";
import { readBroadcastConfig } from "./config.ts";
import { messageDelivered, messagePosted } from "./fact-names.ts";

export const deliveryWorkId = "broadcast.delivery";

export const broadcastWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({ ...deliveryWording, id: deliveryWorkId, noun: { one: "delivery", many: "deliveries" } });
	const deliveries = new Deliveries(run, book, "broadcast");
	run.onFact(messagePosted, ({ key }, { node, name }) => deliveries.begin(key, node, name));
	run.onFact(messageDelivered, ({ key }, { node }) => deliveries.arrive(key, node));
	const resends = (node: number): boolean => configOf(run, { node, service: "broadcast" }, readBroadcastConfig).resend;
	if (!run.nodesOf("broadcast").some(resends))
		deliveries.followMessages(broadcastMessage, { isServedOnArrival: false });
};
