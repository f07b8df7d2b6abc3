/**
 * File system view: regions, machines and drives with their replicas, transfers in flight, and the replica count of
 * each file's blocks.
 */

import { HardDrive } from "lucide-react";
import type { ReactElement } from "react";
import { filesStrings as labels } from "../../../os/files/view/strings.ts";
import { FilesDrawing } from "./FilesDrawing.tsx";
import "./files.css";
import {
	type BlockRow,
	type DriveBox,
	type FileRow,
	type FilesMap,
	filesFacts,
	type MachineBox,
	type RegionBox,
	type ReplicaChip,
	readFilesMap,
} from "../../../os/files/view/model.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { Badge, StatusBadge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink, highlightClass, useHighlight } from "../parts/FactLink.tsx";
import { Legend, type LegendItem } from "../parts/Legend.tsx";
import { memoRow } from "../parts/memo-row.ts";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";

/** Display limits; the rest is shown as a count. */
const chipsMax = 40;
const filesMax = 16;
const transfersMax = 4;

function hueClass(hue: number): string {
	return hue < 0 ? "" : `hue-${hue}`;
}

function FilesView(props: ViewProps): ReactElement {
	const map = readFilesMap(props);
	if (map.regions.length === 0) return <EmptyView />;
	const hiddenCount = map.files.length - filesMax;
	return (
		<div className="view files">
			<StatusSummary map={map} />
			<Section title={labels.mapTitle} aside={<Legend items={legend} />}>
				<div className={`files-regions ${map.regions.length === 1 ? "is-one" : ""}`}>
					{map.regions.map((region) => (
						<Region key={region.name} region={region} />
					))}
				</div>
				{map.transfers.length > 0 && <Transfers map={map} />}
			</Section>
			<Section title={labels.files} aside={hiddenCount > 0 && <span className="soft">{labels.more(hiddenCount)}</span>}>
				{map.files.length === 0 && <p className="soft">{labels.noFiles}</p>}
				<ul className="files-list">
					{map.files.slice(0, filesMax).map((file) => (
						<File key={file.path} file={file} />
					))}
				</ul>
			</Section>
		</div>
	);
}

const legend: readonly LegendItem[] = [
	{ id: "copy", symbol: <span className="files-chip hue-0">A1</span>, text: labels.legend.replica },
	{ id: "coming", symbol: <span className="files-chip is-coming hue-0">A1</span>, text: labels.legend.incoming },
];

function StatusSummary({ map }: { readonly map: FilesMap }): ReactElement {
	const blocks = map.files.flatMap((file) => file.blocks);
	const lost = blocks.filter(({ state }) => state === "lost").length;
	const underReplicated = blocks.filter(({ state }) => state === "thin").length;
	return (
		<StatusLine>
			{lost > 0 && <Badge tone="bad" icon="cross" text={labels.lost(lost)} />}
			{underReplicated > 0 && <Badge tone="warning" icon="warning" text={labels.underReplicated(underReplicated)} />}
			{map.undetectedLosses > 0 && (
				<Badge tone="warning" icon="clock" text={labels.undetectedLosses(map.undetectedLosses)} />
			)}
			{lost + underReplicated + map.undetectedLosses === 0 && blocks.length > 0 && (
				<Badge tone="good" icon="check" text={labels.allReplicated(blocks.length)} />
			)}
			{blocks.length === 0 && <Badge tone="quiet" icon="empty" text={labels.noFiles} />}
			{map.transfers.length > 0 && (
				<Badge tone="accent" icon="copy" text={labels.transferCount(map.transfers.length)} />
			)}
		</StatusLine>
	);
}

function Region({ region }: { readonly region: RegionBox }): ReactElement {
	return (
		<div className="files-region">
			{region.name !== "" && <h4>{region.name}</h4>}
			<div className="files-machines">
				{region.machines.map((machine) => (
					<Machine key={machine.node} machine={machine} />
				))}
			</div>
		</div>
	);
}

const Machine = memoRow(function Machine({ machine }: { readonly machine: MachineBox }): ReactElement {
	return (
		<div
			className={`files-machine ${machine.status === "down" ? "is-down" : ""} ${highlightClass(useHighlight(machine.eventIndexes))}`}
		>
			<div className="files-machine-head">
				<FactLink sourceEvents={machine.eventIndexes} className="view-link of-box">
					{machine.name}
				</FactLink>
				<StatusBadge status={machine.status} />
			</div>
			{machine.drives.map((drive, index) => (
				// biome-ignore lint/suspicious/noArrayIndexKey: a drive is identified by its index
				<div className={`files-drive ${drive.hasFailed ? "is-dead" : ""}`} key={index} title={driveHint(index, drive)}>
					<span className="files-drive-name">
						<HardDrive size={15} aria-hidden="true" /> {index}
						<span className="hidden-visually">{driveHint(index, drive)}</span>
					</span>
					<span className="files-chips">
						{drive.hasFailed && <Badge tone="bad" icon="cross" text={labels.failed} />}
						{drive.replicas.length === 0 && !drive.hasFailed && <span className="soft">{labels.empty}</span>}
						{drive.replicas.slice(0, chipsMax).map((replica) => (
							<Chip key={replica.part} replica={replica} />
						))}
						{drive.replicas.length > chipsMax && `+${drive.replicas.length - chipsMax}`}
					</span>
				</div>
			))}
			{machine.transfers.length > 0 && (
				<span className="files-chips">
					{machine.transfers.slice(0, transfersMax).map(({ part, hue, label, from, eventIndex }) => (
						<FactLink sourceEvents={eventIndex} className={`files-chip is-coming ${hueClass(hue)}`} key={part}>
							{labels.incoming(label, from[0] ?? "?")}
						</FactLink>
					))}
				</span>
			)}
		</div>
	);
});

function driveHint(index: number, { hasFailed, usedRatio }: DriveBox): string {
	return hasFailed ? labels.driveFailed(index) : labels.driveHint(index, usedRatio);
}

function Chip({ replica }: { readonly replica: ReplicaChip }): ReactElement {
	const title = labels.replicaLabel(replica.path, replica.label, replica.isCorrupted);
	return (
		<FactLink
			sourceEvents={replica.eventIndexes}
			className={`files-chip ${hueClass(replica.hue)} ${replica.isCorrupted ? "is-harmed" : ""}`}
			title={title}
			label={title}
		>
			{replica.label}
			{replica.isCorrupted && "!"}
		</FactLink>
	);
}

function Transfers({ map }: { readonly map: FilesMap }): ReactElement {
	return (
		<ul className="files-moves">
			{map.transfers.slice(0, transfersMax).map(({ part, path, label, from, to, eventIndex }) => (
				<li key={`${part} ${to}`}>
					<FactLink sourceEvents={eventIndex} className="view-link">
						{labels.transfer(path, label, from.join(", "), to)}
					</FactLink>
				</li>
			))}
		</ul>
	);
}

const File = memoRow(function File({ file }: { readonly file: FileRow }): ReactElement {
	return (
		<li className="files-file">
			<span className={`files-path ${hueClass(file.hue)}`}>
				<strong className="files-chip">{file.letter}</strong> {file.path}
			</span>
			<span className="files-chips">
				{file.blocks.slice(0, chipsMax).map((block, index) => (
					<Block key={block.block} block={block} number={index + 1} isOnlyBlock={file.blocks.length === 1} />
				))}
			</span>
		</li>
	);
});

interface BlockProps {
	readonly block: BlockRow;
	readonly number: number;
	readonly isOnlyBlock: boolean;
}

function Block({ block, number, isOnlyBlock }: BlockProps): ReactElement {
	const isLost = block.state === "lost";
	const text = isLost ? labels.blockLost(number) : labels.block(number, block.available, block.replicaTarget);
	return (
		<FactLink
			sourceEvents={block.eventIndex}
			className={`files-block is-${block.state}`}
			title={[text, ...block.reasons].join("\n")}
			label={text}
		>
			{isOnlyBlock ? "" : `${number}: `}
			{labels.availability(block.available, block.replicaTarget)}
		</FactLink>
	);
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: filesFacts,
	Component: FilesView,
	LessonDrawing: FilesDrawing,
};
