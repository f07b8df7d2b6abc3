/** The label on the wall of a partition. A tool acts on it like on any other target; without one, it opens a menu. */
import type { MouseEvent, ReactElement } from "react";
import type { Point } from "../../../../drawing/geometry/points.ts";
import { strings } from "../../../strings.ts";
import { ActionGlyph } from "../actions/ActionGlyph.tsx";
import { acceptsTarget, type Tool } from "../state/commands/tool.ts";
import { applyTool } from "../tools/apply-tool.ts";
import { aimAt, type TopologyView } from "./topology-view.ts";

const target = { kind: "wall" } as const;

interface WallLabelProps {
	readonly view: TopologyView;
	readonly tool: Tool;
	/** Its centre, in the stage's pixels. */
	readonly at: Point;
}

export function WallLabel({ view, tool, at }: WallLabelProps): ReactElement {
	const onPress = (event: MouseEvent): void => {
		event.preventDefault();
		const { x, bottom: y } = event.currentTarget.getBoundingClientRect();
		// The label disappears with the partition, so the focus needs another place.
		view.container.focus();
		if (tool.kind === "select" || event.type === "contextmenu") view.openMenu({ target, x, y });
		else void applyTool(view, { target, at: { x, y }, keepsTool: event.shiftKey });
	};
	// It stays in sight when the user pans the wall away.
	const style = { left: `clamp(3.6rem, ${at.x}px, 100% - 3.6rem)`, top: `clamp(1rem, ${at.y}px, 100% - 1rem)` };
	return (
		<div className="topology-overlay">
			<button
				type="button"
				className={acceptsTarget(tool, target) ? "button wall-label" : "button wall-label is-passive"}
				style={style}
				aria-label={strings.topology.partitionActions}
				aria-haspopup="menu"
				onClick={onPress}
				onContextMenu={onPress}
				onMouseEnter={() => aimAt(view, target)}
				onMouseLeave={() => aimAt(view, null)}
			>
				<ActionGlyph icon="partition" /> {strings.topology.partition}
			</button>
		</div>
	);
}
