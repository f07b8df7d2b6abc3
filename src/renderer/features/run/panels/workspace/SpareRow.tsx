/** The row of the node table that stands for a group's spares, like their tile in the drawing. */
import { Plus } from "lucide-react";
import type { MouseEvent, ReactElement } from "react";
import { useApp, useRun } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import { switchOnOrInspect } from "../../tools/apply-tool.ts";

interface SpareRowProps {
	readonly rowIndex: number;
	/** The next spare. */
	readonly node: number;
	readonly name: string;
	readonly text: string;
}

export function SpareRow({ rowIndex, node, name, text }: SpareRowProps): ReactElement {
	const app = useApp();
	const run = useRun();
	const add = ({ currentTarget }: MouseEvent): void =>
		switchOnOrInspect({ app, run }, node, currentTarget.getBoundingClientRect());
	return (
		<tr aria-rowindex={rowIndex + 2}>
			<td>
				<Plus aria-hidden="true" size="1em" />
			</td>
			<td className="name-cell">
				<button type="button" className="row-name" onClick={add}>
					{text}
				</button>
			</td>
			<td className="soft" colSpan={4}>
				{strings.workspace.switchesOn(name)}
			</td>
		</tr>
	);
}
