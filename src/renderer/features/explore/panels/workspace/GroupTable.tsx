/** Table of node groups: the whole cluster, each region and the selected nodes. */
import type { ReactElement } from "react";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import { type GroupTarget, regionTarget } from "../../actions/ActionMenu.tsx";
import { rowMenu } from "./RowMenu.tsx";
import type { TableProps } from "./TargetRow.tsx";
import { TargetTable } from "./TargetTable.tsx";

const labels = strings.groups;

export function GroupTable({ filter, onMenu }: TableProps): ReactElement | null {
	const run = useRun();
	const picked = useRunState((state) => state.picked);
	const { nodes, regions } = run.plan;
	const groups: readonly GroupTarget[] = [
		{ kind: "group" as const, name: labels.all, nodes: nodes.map((_, node) => node) },
		...(regions.length > 1 ? regions.map((_, region) => regionTarget(run, region)) : []),
		{ kind: "group" as const, name: labels.picked, nodes: [...picked].sort((a, b) => a - b) },
	].filter((group) => group.nodes.length > 0 && group.name.includes(filter));
	if (groups.length === 0) return null;
	return (
		<TargetTable
			title={labels.title}
			columns={[{ title: labels.group }, { title: labels.size, isRightAligned: true }]}
			count={groups.length}
			row={(rowIndex) => {
				const group = groups[rowIndex];
				return group === undefined ? null : <Row key={group.name} group={group} onMenu={onMenu} />;
			}}
		/>
	);
}

function Row({ group, onMenu }: { readonly group: GroupTarget } & Pick<TableProps, "onMenu">): ReactElement {
	const run = useRun();
	const menu = rowMenu(group, group.name, onMenu);
	return (
		<tr onContextMenu={menu.onContextMenu}>
			<td className="name-cell">
				<button
					type="button"
					className="row-name"
					onClick={() => run.pick(group.nodes)}
					onKeyDown={menu.onKeyDown}
					title={strings.actions.pickAll}
				>
					{group.name}
				</button>
			</td>
			<td className="right number">{group.nodes.length}</td>
			<td>{menu.button}</td>
		</tr>
	);
}
