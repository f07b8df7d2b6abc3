/** Table of links with their state and latency. */
import { memo, type ReactElement } from "react";
import { type LinkState, linkStateOf } from "../../../../../drawing/node-state.ts";
import { planIndexOf } from "../../../../../shared/plan/plan-index.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import { latencyText, linkRemark } from "../cluster-texts.ts";
import { LinkStateText } from "../Icons.tsx";
import { type TableProps, TargetRow } from "./TargetRow.tsx";
import { TargetTable } from "./TargetTable.tsx";

const labels = strings.workspace;

export function LinkTable({ filter, onMenu }: TableProps): ReactElement {
	const run = useRun();
	const links = useRunState((state) => state.listed?.view.links);
	const selection = useRunState((state) => state.selection);
	const names = planIndexOf(run.plan).vertexNames;
	const matches = (links ?? []).flatMap((view, index) => {
		const link = run.plan.links[index];
		if (link === undefined) return [];
		const name = `${names[link.a]} – ${names[link.b]}`;
		return name.includes(filter) ? [{ view, index, name, link }] : [];
	});
	return (
		<TargetTable
			title={labels.links}
			columns={[{ title: labels.link }, { title: labels.state }, { title: labels.delay, isRightAligned: true }]}
			count={matches.length}
			row={(rowIndex) => {
				const match = matches[rowIndex];
				if (match === undefined) return null;
				const { view, index, name, link } = match;
				return (
					<LinkRow
						key={view.name}
						rowIndex={rowIndex}
						link={index}
						name={name}
						state={linkStateOf(view)}
						remark={linkRemark(run.plan, link, view)}
						delay={latencyText(link, view)}
						isSelected={selection?.kind === "link" && selection.link === index}
						onMenu={onMenu}
					/>
				);
			}}
		/>
	);
}

interface LinkRowProps extends Pick<TableProps, "onMenu"> {
	readonly rowIndex: number;
	readonly link: number;
	readonly name: string;
	readonly state: LinkState;
	readonly remark: string;
	readonly delay: string;
	readonly isSelected: boolean;
}

/** Memoised, because most snapshots change no link. */
const LinkRow = memo(function LinkRow({
	rowIndex,
	link,
	name,
	state,
	remark,
	delay,
	isSelected,
	onMenu,
}: LinkRowProps): ReactElement {
	return (
		<TargetRow rowIndex={rowIndex} target={{ kind: "link", link }} name={name} isSelected={isSelected} onMenu={onMenu}>
			<td>
				<LinkStateText state={state} />
				{remark !== "" && <small className="state-remark">{remark}</small>}
			</td>
			<td className="right number link-latency">{delay}</td>
		</TargetRow>
	);
});
