/** Row shared by the node, link and message tables: a name button, custom cells and a menu button. */
import type { FocusEvent, KeyboardEvent, ReactElement, ReactNode } from "react";
import { type CausalCone, type ConeSide, coneSideOfMessage } from "../../../../../shared/projection/causal-cone.ts";
import { ConeSign } from "../../../../parts/ConeSign.tsx";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { targetName } from "../../actions/targets.ts";
import type { Target } from "../../state/run-state.ts";
import { type OpenMenu, rowMenu } from "./RowMenu.tsx";

export interface TableProps {
	readonly filter: string;
	readonly onMenu: OpenMenu;
}

export interface TargetRowProps {
	/** Zero-based. Needed for `aria-rowindex`, because long tables are virtualised. */
	readonly rowIndex: number;
	readonly target: Target;
	readonly name: string;
	readonly isSelected: boolean;
	/** Cell before the name. */
	readonly leadingCell?: ReactNode;
	readonly children: ReactNode;
	readonly onMenu: OpenMenu;
}

/**
 * Whether the target is among the causes or the effects of the selected event (its causal cone); undefined if neither.
 */
function findConeSide(cone: CausalCone | undefined, target: Target): ConeSide | undefined {
	if (cone === undefined) return undefined;
	switch (target.kind) {
		case "node":
			return cone.nodes.get(target.node);
		case "link":
			return cone.links.get(target.link);
		case "message":
			return coneSideOfMessage(cone, target.flight);
	}
}

export function TargetRow({
	rowIndex,
	target,
	name,
	isSelected,
	leadingCell,
	children,
	onMenu,
}: TargetRowProps): ReactElement {
	const run = useRun();
	const select = (): void => void run.selection.select(target);
	// Moving the focus within the list selects; entering the list keeps the current selection.
	const onFocus = ({ relatedTarget }: FocusEvent): void => {
		if (relatedTarget instanceof Element && relatedTarget.closest(".workspace") !== null) select();
	};
	const menu = rowMenu(target, target.kind === "link" ? name : targetName(run, target), onMenu);
	const onKey = (event: KeyboardEvent<HTMLElement>): void =>
		event.key === "Enter" ? run.selection.inspect(target) : menu.onKeyDown(event);
	const side = useRunState(({ causality }) => findConeSide(causality?.cone, target));
	return (
		<tr
			aria-rowindex={rowIndex + 2}
			aria-selected={isSelected}
			data-node={target.kind === "node" ? target.node : undefined}
			className={side === undefined ? undefined : `cone-${side}`}
			onContextMenu={menu.onContextMenu}
		>
			{leadingCell}
			<td className="name-cell">
				<button
					type="button"
					className="row-name"
					onClick={select}
					onFocus={onFocus}
					onDoubleClick={() => run.selection.inspect(target)}
					onKeyDown={onKey}
				>
					{name}
				</button>
				{side !== undefined && <ConeSign side={side} />}
			</td>
			{children}
			<td>{menu.button}</td>
		</tr>
	);
}
