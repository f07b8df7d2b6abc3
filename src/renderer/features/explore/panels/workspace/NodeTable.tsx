/** Table of nodes with their state, load and incoming message rate. */
import { memo, type ReactElement } from "react";
import { loadTone, nodeStateOf } from "../../../../../shared/drawing/node-state.ts";
import type { NodeView } from "../../../../../shared/events/snapshot.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import { NodeStateText } from "../Icons.tsx";
import { type TableProps, TargetRow } from "./TargetRow.tsx";
import { TargetTable } from "./TargetTable.tsx";

const labels = strings.workspace;

export function NodeTable({ filter, onMenu }: TableProps): ReactElement {
	const nodes = useRunState((state) => state.listed?.view.nodes);
	const selection = useRunState((state) => state.selection);
	const picked = useRunState((state) => state.picked);
	const { leaders, suspicionCounts } = useRunState((state) => state.nodeRoles);
	const columns = [
		{ title: strings.actions.pick, isHidden: true },
		{ title: labels.node },
		{ title: labels.state },
		{ title: labels.load },
		{ title: labels.perSecond, isRightAligned: true },
	];
	const matches = (nodes ?? []).flatMap((node, index) => (node.name.includes(filter) ? [{ node, index }] : []));
	return (
		<TargetTable
			title={labels.nodes}
			columns={columns}
			count={matches.length}
			row={(rowIndex) => {
				const match = matches[rowIndex];
				if (match === undefined) return null;
				const { node, index } = match;
				return (
					<NodeRow
						key={node.name}
						rowIndex={rowIndex}
						node={node}
						index={index}
						isSelected={selection?.kind === "node" && selection.node === index}
						isPicked={picked.has(index)}
						isLeader={leaders.has(index)}
						suspectedBy={suspicionCounts.get(index) ?? 0}
						onMenu={onMenu}
					/>
				);
			}}
		/>
	);
}

interface NodeRowProps extends Pick<TableProps, "onMenu"> {
	readonly rowIndex: number;
	readonly node: NodeView;
	readonly index: number;
	readonly isSelected: boolean;
	readonly isPicked: boolean;
	readonly isLeader: boolean;
	readonly suspectedBy: number;
}

const NodeRow = memo(
	function NodeRow({
		rowIndex,
		node,
		index,
		isSelected,
		isPicked,
		isLeader,
		suspectedBy,
		onMenu,
	}: NodeRowProps): ReactElement {
		const run = useRun();
		const percent = Math.round(node.utilisationRatio * 100);
		const checkboxCell = (
			<td>
				<input
					type="checkbox"
					aria-label={labels.pick(node.name)}
					checked={isPicked}
					onChange={() => run.togglePicked(index)}
				/>
			</td>
		);
		return (
			<TargetRow
				rowIndex={rowIndex}
				target={{ kind: "node", node: index }}
				name={node.name}
				isSelected={isSelected}
				leadingCell={checkboxCell}
				onMenu={onMenu}
			>
				<td>
					<NodeStateText state={nodeStateOf(node, { isLeader, isSuspected: suspectedBy > 0 })} />
					{suspectedBy > 0 && (
						<small className="tone-warning suspicion">{strings.topology.suspectedBy(suspectedBy)}</small>
					)}
				</td>
				<td>
					<span className="bar" role="img" aria-label={`${percent}%`} title={`${percent}%`}>
						<i className={loadTone(node.utilisationRatio)} style={{ inlineSize: `${percent}%` }} />
					</span>
				</td>
				<td className="right number">{Math.round(node.messagesInPerSecond)}</td>
			</TargetRow>
		);
	},
	({ node: a, ...before }, { node: b, ...after }) => isSameRow(a, b) && isShallowEqual(before, after),
);

function isShallowEqual<Props extends object>(a: Props, b: Props): boolean {
	return (Object.keys(a) as (keyof Props)[]).every((key) => Object.is(a[key], b[key]));
}

/** Compares only the displayed values, since most snapshots differ in other fields. */
function isSameRow(a: NodeView, b: NodeView): boolean {
	return (
		a.status === b.status &&
		a.factorMilli === b.factorMilli &&
		Math.round(a.utilisationRatio * 100) === Math.round(b.utilisationRatio * 100) &&
		Math.round(a.messagesInPerSecond) === Math.round(b.messagesInPerSecond)
	);
}
