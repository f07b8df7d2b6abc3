/** Shows a node's drives: files with their durable records, and unsynced writes that a crash would lose. */
import type { ReactElement } from "react";
import { is, type SchemaType } from "../../../../../shared/encoding/value-schema.ts";
import { strings } from "../../../../strings.ts";
import { Badge } from "../../../../views/parts/Badge.tsx";

import { DataTree } from "./DataTree.tsx";

type DriveContents = SchemaType<typeof driveContents>;
const driveContents = {
	drive: is.number,
	dead: is.optional(is.boolean),
	files: is.list({ path: is.string, records: (value: unknown): value is readonly unknown[] => Array.isArray(value) }),
	unsynced: is.list(is.string),
};
const isDriveList = is.list(driveContents);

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
	const drives = isDriveList(disks) ? disks : [];
	const previousDrives = isDriveList(before) ? before : null;
	if (drives.length === 0) return <p className="soft">{labels.emptyDrive}</p>;
	return (
		<>
			{drives.map((drive) => {
				const previous = previousDrives === null ? null : previousDrives.find((other) => other.drive === drive.drive);
				return <Drive key={drive.drive} drive={drive} previous={previous} />;
			})}
		</>
	);
}

/** @param previous the drive at the previous inspection; undefined if it was unused, null for no diff */
function Drive({
	drive: { drive: index, dead: hasFailed, files, unsynced },
	previous,
}: {
	readonly drive: DriveContents;
	readonly previous: DriveContents | null | undefined;
}): ReactElement {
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
			{files.slice(0, filesMax).map(({ path, records }) => {
				const before = previous === null ? null : (previous?.files.find((other) => other.path === path)?.records ?? []);
				return <DriveFile key={path} path={path} records={records} before={before} />;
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
	readonly records: readonly unknown[];
	/** The records at the previous inspection; null for no diff. */
	readonly before: readonly unknown[] | null;
}

function DriveFile({ path, records, before }: DriveFileProps): ReactElement {
	const firstShownIndex = Math.max(0, records.length - recordsMax);
	const keyByRecordNumber = (list: readonly unknown[]): object =>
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
