/** A list of related events, each a button that selects it. */
import type { ReactElement, ReactNode } from "react";
import { formatTimestamp } from "../../../../../shared/time-text.ts";
import { useRun } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";

export interface RelatedEvent {
	readonly index: number;
	readonly atUs: number;
	readonly text: ReactNode;
	/** How it relates to the inspected event. */
	readonly relation?: keyof typeof strings.inspect.relations;
}

export function RelatedEvents({
	title,
	items,
	timeText = formatTimestamp,
}: {
	readonly title?: string;
	readonly items: readonly RelatedEvent[];
	/** By default to the microsecond, which orders an event and its neighbours. */
	readonly timeText?: (us: number) => string;
}): ReactElement | null {
	const run = useRun();
	if (items.length === 0) return null;
	return (
		<section className="block">
			{title !== undefined && (
				<header>
					<h3>{title}</h3>
				</header>
			)}
			<div className="neighbours">
				{items.map(({ index, atUs, relation, text }) => (
					<button
						key={index}
						type="button"
						className="neighbour"
						onClick={() => void run.selection.select({ kind: "event", index })}
					>
						<small className="mono">
							{timeText(atUs)}
							{relation !== undefined && ` · ${strings.inspect.relations[relation]}`}
						</small>
						{text}
					</button>
				))}
			</div>
		</section>
	);
}
