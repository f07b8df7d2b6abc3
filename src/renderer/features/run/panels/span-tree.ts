/**
 * Lays out a request as a waterfall: its span tree, then its messages in order with the time spent at each node between
 * them. Pure.
 */

export interface SpanLike {
	readonly node: number;
	readonly sequence: number;
	readonly parentNode: number;
	readonly parentSequence: number;
	readonly startedUs: number;
	/** -1 if not finished. */
	readonly finishedUs: number;
}

export interface MessageLike {
	readonly from: number;
	readonly to: number;
	readonly sentUs: number;
	/** -1 while in flight. */
	readonly endUs: number;
	/** Delivery status; `underWay` means in flight. */
	readonly fate: "delivered" | "lost" | "underWay";
}

/** Horizontal extent as fractions of the full width. */
export interface Extent {
	readonly leftRatio: number;
	readonly widthRatio: number;
}

export interface SpanRow<Span extends SpanLike> extends Extent {
	readonly span: Span;
	readonly depth: number;
}

/**
 * A message in flight, or a stay: a node's time between receiving a message and sending the next (queueing, working or
 * waiting).
 */
export type StepRow<Message extends MessageLike> = Extent & { readonly fromUs: number; readonly toUs: number } & (
		| { readonly kind: "message"; readonly message: Message }
		| { readonly kind: "stay"; readonly node: number; readonly received: Message }
	);

export interface Waterfall<Span extends SpanLike, Message extends MessageLike> {
	readonly rows: readonly SpanRow<Span>[];
	readonly steps: readonly StepRow<Message>[];
	readonly fromUs: number;
	readonly toUs: number;
}

/** @param openUntilUs the time shown, if the request has not finished by then */
export function layOutRequest<Span extends SpanLike, Message extends MessageLike>(
	spans: readonly Span[],
	messages: readonly Message[],
	openUntilUs = 0,
): Waterfall<Span, Message> {
	if (spans.length === 0) return { rows: [], steps: [], fromUs: 0, toUs: 0 };
	const startsUs = [...spans.map(({ startedUs }) => startedUs), ...messages.map(({ sentUs }) => sentUs)];
	const endsUs = [...spans.map(({ finishedUs }) => finishedUs), ...messages.map(({ endUs }) => endUs), ...startsUs];
	const fromUs = startsUs.reduce((min, us) => Math.min(min, us), Number.POSITIVE_INFINITY);
	const toUs = endsUs.reduce((max, us) => Math.max(max, us), openUntilUs);
	const totalUs = Math.max(1, toUs - fromUs);
	const extent = (startUs: number, endUs: number): Extent => ({
		leftRatio: (startUs - fromUs) / totalUs,
		widthRatio: (endUs - startUs) / totalUs,
	});
	const rows = flattenSpanTree(spans).map(({ span, depth }) => ({
		span,
		depth,
		...extent(span.startedUs, span.finishedUs < 0 ? toUs : span.finishedUs),
	}));
	const steps = buildSteps(messages, toUs).map((step) => ({ ...step, ...extent(step.fromUs, step.toUs) }));
	return { rows, steps, fromUs, toUs };
}

function flattenSpanTree<Span extends SpanLike>(
	spans: readonly Span[],
): readonly { readonly span: Span; readonly depth: number }[] {
	const keyOf = (node: number, sequence: number): string => `${node}#${sequence}`;
	const keys = new Set(spans.map(({ node, sequence }) => keyOf(node, sequence)));
	const ordered = [...spans].sort((a, b) => a.startedUs - b.startedUs);
	const tree: { span: Span; depth: number }[] = [];
	const seen = new Set<Span>();
	const visit = (span: Span, depth: number): void => {
		if (seen.has(span)) return;
		seen.add(span);
		tree.push({ span, depth });
		for (const child of ordered.filter(
			({ parentNode, parentSequence }) => parentNode === span.node && parentSequence === span.sequence,
		))
			visit(child, depth + 1);
	};
	for (const span of ordered) if (!keys.has(keyOf(span.parentNode, span.parentSequence))) visit(span, 0);
	return tree;
}

function buildSteps<Message extends MessageLike>(messages: readonly Message[], toUs: number) {
	const ordered = [...messages].sort((a, b) => a.sentUs - b.sentUs);
	const matchedSends = new Set<Message>();
	const stays = ordered.flatMap((received) => {
		const next =
			received.fate === "delivered"
				? ordered.find((sent) => sent.from === received.to && sent.sentUs >= received.endUs && !matchedSends.has(sent))
				: undefined;
		if (next === undefined) return [];
		matchedSends.add(next);
		return next.sentUs === received.endUs
			? []
			: [{ kind: "stay" as const, node: received.to, received, fromUs: received.endUs, toUs: next.sentUs }];
	});
	const transits = ordered.map((message) => ({
		kind: "message" as const,
		message,
		fromUs: message.sentUs,
		toUs: message.endUs < 0 ? toUs : message.endUs,
	}));
	return [...transits, ...stays].sort((a, b) => a.fromUs - b.fromUs || a.toUs - b.toUs);
}
