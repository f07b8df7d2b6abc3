/** The workbench's layout. */
import type { ReactElement } from "react";
import type { WorkbenchProps } from "./workbench-props.ts";

export function WorkbenchPanes({ description, actions }: WorkbenchProps): ReactElement {
	return (
		<div className="workbench">
			{description}
			{actions}
		</div>
	);
}
