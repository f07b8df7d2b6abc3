/**
 * Finds causal paths that lead from a visible lane through hidden lanes to another visible lane. They are drawn dashed,
 * so that hiding a lane does not hide causality. Pure.
 */

/** Only delivered messages form paths. */
export interface PathMessage {
	readonly fate: "delivered" | string;
	readonly from: number;
	readonly to: number;
	readonly sentIndex: number;
	readonly endIndex: number;
}

export interface IndirectLink<Message> {
	/** The message that leaves a visible lane. */
	readonly first: Message;
	/** The message that arrives at a visible lane. */
	readonly last: Message;
}

/**
 * An origin is a visible node with a message in a hidden node's causal past. At most this many are tracked per hidden
 * node.
 */
const originsMax = 16;
const linksMax = 2_000;

/**
 * @param isVisible whether the node's lane is visible
 * @returns the links in order of arrival
 */
export function findIndirectLinks<Message extends PathMessage>(
	messages: readonly Message[],
	isVisible: (node: number) => boolean,
): readonly IndirectLink<Message>[] {
	const steps: { readonly index: number; readonly message: Message; readonly isDelivery: boolean }[] = [];
	for (const message of messages) {
		if (message.fate !== "delivered" || (isVisible(message.from) && isVisible(message.to))) continue;
		steps.push(
			{ index: message.sentIndex, message, isDelivery: false },
			{ index: message.endIndex, message, isDelivery: true },
		);
	}
	steps.sort((a, b) => a.index - b.index);
	/** For each hidden node, the latest message in its causal past from each visible node. */
	const originsByNode = new Map<number, Map<number, Message>>();
	/** The sender's origins at the time of sending, for each message from a hidden node. */
	const originsByMessage = new Map<Message, ReadonlyMap<number, Message>>();
	const links: IndirectLink<Message>[] = [];
	for (const { message, isDelivery } of steps) {
		const { from, to } = message;
		if (!isDelivery) {
			if (!isVisible(from)) originsByMessage.set(message, new Map(originsByNode.get(from)));
			continue;
		}
		const origins = isVisible(from)
			? new Map([[from, message]])
			: (originsByMessage.get(message) ?? new Map<number, Message>());
		originsByMessage.delete(message);
		if (isVisible(to)) {
			for (const first of origins.values())
				if (first.from !== to && links.length < linksMax) links.push({ first, last: message });
			continue;
		}
		const receiverOrigins = originsByNode.get(to) ?? new Map<number, Message>();
		for (const [origin, first] of origins) {
			const previous = receiverOrigins.get(origin);
			if (previous === undefined ? receiverOrigins.size < originsMax : previous.sentIndex < first.sentIndex)
				receiverOrigins.set(origin, first);
		}
		originsByNode.set(to, receiverOrigins);
	}
	return deduplicate(links);
}

/** Keeps only the first link from each originating message to each lane. */
function deduplicate<Message extends PathMessage>(
	links: readonly IndirectLink<Message>[],
): readonly IndirectLink<Message>[] {
	const seen = new Set<string>();
	return links.filter(({ first, last }) => {
		const key = `${first.sentIndex} ${last.to}`;
		if (seen.has(key)) return false;
		seen.add(key);
		return true;
	});
}
