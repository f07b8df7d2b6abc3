/** Table of nodes with their state, load and incoming message rate. */

import { memo, type ReactElement } from "react";
import { nodeStateOf } from "../../../../../drawing/node-state.ts";
import { findSpareTiles, spareGroupOf } from "../../../../../drawing/topology/spare-tiles.ts";
import type { NodeView } from "../../../../../shared/events/snapshot.ts";
import { isConsideredDead, isSuspectedByMost } from "../../../../../shared/projection/node-roles.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import { areMessagesKnown, isLoadKnown } from "../../state/run-state.ts";
import { ratePeriodText } from "../cluster-texts.ts";
import { NodeStateText } from "../Icons.tsx";
import { LoadBar, NoValue } from "./LoadBar.tsx";
import { SpareRow } from "./SpareRow.tsx";
import { type TableProps, TargetRow } from "./TargetRow.tsx";
import { TargetTable } from "./TargetTable.tsx";

const labels = strings.workspace;

export function NodeTable({ filter, onMenu }: TableProps): ReactElement {
	const { plan } = useRun();
	const nodes = useRunState((state) => state.listed?.view.nodes);
	const selection = useRunState((state) => state.selection);
	const picked = useRunState((state) => state.picked);
	const nodeRoles = useRunState((state) => state.nodeRoles);
	const hasLoad = useRunState(isLoadKnown);
	const hasMessages = useRunState(areMessagesKnown);
	const period = useRunState((state) => ratePeriodText(state.listed?.view.virtualUs ?? 0));
	const columns = [
		{ title: strings.actions.pickAll, isHidden: true },
		{ title: labels.node },
		{ title: labels.state },
		{ title: labels.load },
		{ title: labels.perSecond, isRightAligned: true },
	];
	const named = (nodes ?? []).flatMap((node, index) => (node.name.includes(filter) ? [{ node, index }] : []));
	const tiles = findSpareTiles(
		plan,
		named.flatMap(({ node, index }) => (node.status === "off" ? [index] : [])),
	);
	const matches = named.filter(({ node, index }) => node.status !== "off" || tiles.has(index));
	return (
		<TargetTable
			title={labels.nodes}
			note={period === null ? labels.noRatesYet : labels.ratesNote(period)}
			columns={columns}
			count={matches.length}
			row={(rowIndex) => {
				const match = matches[rowIndex];
				if (match === undefined) return null;
				const { node, index } = match;
				const text = tiles.get(index);
				// The key passes from spare to spare, so that the focus stays on the row.
				if (text !== undefined)
					return (
						<SpareRow key={spareGroupOf(plan, index)} rowIndex={rowIndex} node={index} name={node.name} text={text} />
					);
				return (
					<NodeRow
						key={node.name}
						rowIndex={rowIndex}
						node={node}
						index={index}
						isSelected={selection?.kind === "node" && selection.node === index}
						isPicked={picked.has(index)}
						isLeader={nodeRoles.leaders.has(index)}
						isSuspected={isSuspectedByMost(nodeRoles, index)}
						isDead={isConsideredDead(nodeRoles, index)}
						suspectedBy={nodeRoles.suspicionCounts.get(index) ?? 0}
						hasLoad={hasLoad}
						hasMessages={hasMessages}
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
	readonly isSuspected: boolean;
	readonly isDead: boolean;
	readonly suspectedBy: number;
	/** Whether the session has the events from which the load and the rate follow. */
	readonly hasLoad: boolean;
	readonly hasMessages: boolean;
}

const NodeRow = memo(
	function NodeRow({
		rowIndex,
		node,
		index,
		isSelected,
		isPicked,
		isLeader,
		isSuspected,
		isDead,
		suspectedBy,
		hasLoad,
		hasMessages,
		onMenu,
	}: NodeRowProps): ReactElement {
		const run = useRun();
		const checkboxCell = (
			<td>
				<input
					type="checkbox"
					aria-label={labels.pick(node.name)}
					checked={isPicked}
					onChange={() => run.selection.togglePicked(index)}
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
					<NodeStateText state={nodeStateOf(node, { isLeader, isSuspected, isDead })} />
					{suspectedBy > 0 && (
						<small className="tone-warning suspicion">{strings.topology.suspectedBy(suspectedBy, isDead)}</small>
					)}
				</td>
				<td>
					<LoadBar percent={node.hasRates && hasLoad ? Math.round(node.utilisationRatio * 100) : null} />
				</td>
				<td className="right number">{node.hasRates && hasMessages ? node.messagesInPerSecond : <NoValue />}</td>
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
		a.hasRates === b.hasRates &&
		a.factorMilli === b.factorMilli &&
		Math.round(a.utilisationRatio * 100) === Math.round(b.utilisationRatio * 100) &&
		Math.round(a.messagesInPerSecond) === Math.round(b.messagesInPerSecond)
	);
}
