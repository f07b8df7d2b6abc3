/** Table of node groups with their state and mean load: the whole cluster, each region and the selected nodes. */
import type { ReactElement } from "react";
import type { NodeGroup } from "../../../../../shared/view/outline.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import { groupsOf } from "../../actions/targets.ts";
import { isLoadKnown } from "../../state/run-state.ts";
import { summariseGroup } from "../cluster-texts.ts";
import { LoadBar } from "./LoadBar.tsx";
import { rowMenu } from "./RowMenu.tsx";
import type { TableProps } from "./TargetRow.tsx";
import { TargetTable } from "./TargetTable.tsx";

const labels = strings.groups;

export function GroupTable({ filter, onMenu }: TableProps): ReactElement | null {
	const run = useRun();
	const picked = useRunState((state) => state.picked);
	const { nodes, regions } = run.plan;
	const named = (name: string): Omit<NodeGroup, "nodes"> => ({ id: name, title: name, name, isFolded: false });
	const regionGroups = groupsOf(run.plan).flatMap((group) =>
		group.region === undefined ? [] : [{ ...group, ...named(labels.region(regions[group.region] ?? "")) }],
	);
	const groups: readonly NodeGroup[] = [
		{ ...named(labels.all), nodes: nodes.map((_, node) => node) },
		...(regions.length > 1 ? regionGroups : []),
		{ ...named(labels.picked), nodes: [...picked].sort((a, b) => a - b) },
	].filter((group) => group.nodes.length > 0 && group.name.includes(filter));
	if (groups.length === 0) return null;
	return (
		<TargetTable
			title={labels.title}
			columns={[{ title: labels.group }, { title: strings.workspace.state }, { title: strings.workspace.load }]}
			count={groups.length}
			row={(rowIndex) => {
				const group = groups[rowIndex];
				return group === undefined ? null : <Row key={group.name} group={group} onMenu={onMenu} />;
			}}
		/>
	);
}

function Row({ group, onMenu }: { readonly group: NodeGroup } & Pick<TableProps, "onMenu">): ReactElement | null {
	const run = useRun();
	const view = useRunState((state) => state.listed?.view);
	const hasLoad = useRunState(isLoadKnown);
	if (view === undefined) return null;
	const { upCount, loadRatio, partition } = summariseGroup(view, group.nodes);
	const offCount = group.nodes.filter((node) => view.nodes[node]?.status === "off").length;
	const menu = rowMenu({ kind: "group", group }, group.name, onMenu);
	return (
		<tr onContextMenu={menu.onContextMenu}>
			<td className="name-cell">
				<button
					type="button"
					className="row-name"
					onClick={() => run.selection.pick(group.nodes)}
					onKeyDown={menu.onKeyDown}
					title={strings.actions.pickAll}
				>
					{group.name}
				</button>
			</td>
			<td>
				{offCount < group.nodes.length && labels.up(upCount, group.nodes.length - offCount)}
				{offCount > 0 && <small className="state-remark">{labels.off(offCount)}</small>}
				{partition !== "none" && <small className="state-remark tone-bad">{labels.partition[partition]}</small>}
			</td>
			<td>
				<LoadBar percent={loadRatio === null || !hasLoad ? null : Math.round(loadRatio * 100)} />
			</td>
			<td>{menu.button}</td>
		</tr>
	);
}
