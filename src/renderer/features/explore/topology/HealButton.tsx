/** The button on the boundary of a partition. It ends the partition, and leaves cut and held links as they are. */
import type { MouseEvent, ReactElement } from "react";
import type { Point } from "../../../../application/drawing/message-path.ts";
import { formatCommand } from "../../../../shared/command/command-grammar.ts";
import { useRun } from "../../../parts/context.ts";
import { strings } from "../../../strings.ts";

export interface HealButtonProps {
	/** Its centre, in the stage's pixels. */
	readonly at: Point;
	/** The button is about to disappear, so the focus needs another place. */
	onPressed(): void;
}

export function HealButton({ at, onPressed }: HealButtonProps): ReactElement {
	const run = useRun();
	const heal = ({ currentTarget }: MouseEvent): void => {
		const { x, y } = currentTarget.getBoundingClientRect();
		void run.command(formatCommand({ kind: "healPartition" }, run.plan), { x, y });
		onPressed();
	};
	// It stays in sight when the user pans the boundary away.
	const style = {
		left: `clamp(2.6rem, ${at.x}px, 100% - 2.6rem)`,
		top: `clamp(1.4rem, ${at.y}px, 100% - var(--bar-size) - 1.4rem)`,
	};
	return (
		<button type="button" className="button heal-button" style={style} onClick={heal}>
			{strings.topology.healPartition}
		</button>
	);
}
