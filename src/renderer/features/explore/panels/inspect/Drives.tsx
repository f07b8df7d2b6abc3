/** Shows a node's drives: files with their durable records, and unsynced writes that a crash would lose. */
import type { ReactElement } from "react";
import { strings } from "../../../../strings.ts";
import { Badge } from "../../../../views/parts/Badge.tsx";
import { readBoolean, readList, readNumber, readString, readStrings } from "../../../../views/parts/values.ts";
import { DataTree } from "./DataTree.tsx";

type PlainValue = Parameters<typeof readString>[0];

const labels = strings.inspect;
const filesMax = 40;
/** Per file; the latest records are shown. */
const recordsMax = 8;
const unsyncedMax = 6;

export interface DrivesProps {
	readonly disks: unknown;
	/** `disks` at the previous inspection; undefined for no diff. */
	readonly before: unknown;
}

export function Drives({ disks, before }: DrivesProps): ReactElement {
	const drives = Array.isArray(disks) ? (disks as readonly PlainValue[]) : [];
	const previousDrives = Array.isArray(before) ? (before as readonly PlainValue[]) : null;
	if (drives.length === 0) return <p className="soft">{labels.emptyDrive}</p>;
	return (
		<>
			{drives.map((drive) => {
				const index = readNumber(drive, "drive");
				const previous = previousDrives?.find((other) => readNumber(other, "drive") === index);
				return <Drive key={index} drive={drive} index={index} previous={previousDrives === null ? null : previous} />;
			})}
		</>
	);
}

/** @param previous the drive at the previous inspection; null for no diff */
function Drive({
	drive,
	index,
	previous,
}: {
	readonly drive: PlainValue;
	readonly index: number;
	readonly previous: PlainValue | null;
}): ReactElement {
	const files = readList(drive, "files");
	const unsynced = readStrings(drive, "unsynced");
	const hasFailed = readBoolean(drive, "dead");
	return (
		<section className="inspect-drive" aria-label={labels.drive(index)}>
			<p className="inspect-drive-head">
				<span className="label">{labels.drive(index)}</span>
				{hasFailed && <Badge tone="bad" icon="cross" text={labels.driveFailed} />}
				{unsynced.length > 0 ? (
					<Badge tone="warning" icon="warning" text={labels.unsynced(unsynced.length)} />
				) : (
					!hasFailed && <Badge tone="good" icon="disk" text={labels.synced} />
				)}
			</p>
			{files.slice(0, filesMax).map((file) => {
				const path = readString(file, "path");
				const before =
					previous === null ? null : readList(previous, "files").find((other) => readString(other, "path") === path);
				return (
					<DriveFile
						key={path}
						path={path}
						records={readList(file, "records")}
						before={before === null ? null : readList(before, "records")}
					/>
				);
			})}
			{files.length > filesMax && <p className="soft">{labels.more(files.length - filesMax)}</p>}
			{unsynced.length > 0 && (
				<ul className="inspect-unsynced" aria-label={labels.unsynced(unsynced.length)}>
					{unsynced.slice(-unsyncedMax).map((line, position) => (
						// biome-ignore lint/suspicious/noArrayIndexKey: two writes can have the same text
						<li key={position} className="mono">
							{line}
						</li>
					))}
				</ul>
			)}
		</section>
	);
}

interface DriveFileProps {
	readonly path: string;
	readonly records: readonly PlainValue[];
	/** The records at the previous inspection; null for no diff. */
	readonly before: readonly PlainValue[] | null;
}

function DriveFile({ path, records, before }: DriveFileProps): ReactElement {
	const firstShownIndex = Math.max(0, records.length - recordsMax);
	const keyByRecordNumber = (list: readonly PlainValue[]): object =>
		Object.fromEntries(
			list.slice(firstShownIndex).map((record, position) => [String(firstShownIndex + position + 1), record]),
		);
	const isChanged = before !== null && JSON.stringify(before) !== JSON.stringify(records);
	return (
		<details open={records.length <= recordsMax || isChanged}>
			<summary>
				<span className="mono">{path}</span> <span className="soft number">{labels.records(records.length)}</span>
				{isChanged && <span className="tree-mark">{labels.changed}</span>}
			</summary>
			{firstShownIndex > 0 && <p className="soft">{labels.earlierRecords(firstShownIndex)}</p>}
			<DataTree
				value={keyByRecordNumber(records)}
				{...(before === null ? {} : { before: keyByRecordNumber(before) })}
			/>
		</details>
	);
}
