/** The upper edge of the open drawer, which resizes it by pointer and by keyboard. */
import type { KeyboardEvent, PointerEvent, ReactElement } from "react";
import { useRun } from "../../../parts/context.ts";
import { strings } from "../../../strings.ts";

/** @param ratio the drawer's share of the height, 0 to 1 */
export function DrawerHandle({ ratio }: { readonly ratio: number }): ReactElement {
	const { panels } = useRun();
	const onPointerMove = ({ currentTarget, pointerId, clientY }: PointerEvent): void => {
		const board = currentTarget.closest(".stage-board");
		if (board === null || !currentTarget.hasPointerCapture(pointerId)) return;
		const { bottom, height } = board.getBoundingClientRect();
		panels.resizeDrawer((bottom - clientY) / height);
	};
	const onKeyDown = (event: KeyboardEvent): void => {
		if (event.key !== "ArrowUp" && event.key !== "ArrowDown") return;
		event.preventDefault();
		panels.stepDrawer(event.key === "ArrowUp" ? 1 : -1);
	};
	return (
		<hr
			className="drawer-handle"
			tabIndex={0}
			aria-label={strings.explore.drawerHeight}
			aria-valuenow={Math.round(ratio * 100)}
			onPointerDown={(event) => event.currentTarget.setPointerCapture(event.pointerId)}
			onPointerMove={onPointerMove}
			onKeyDown={onKeyDown}
		/>
	);
}
