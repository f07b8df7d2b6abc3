/** Stamps that change when a file is written or replaced. A missing file has an empty stamp. */
import { type BigIntStats, statSync } from "node:fs";
import { stat } from "node:fs/promises";

const toStamp = ({ ino, size, mtimeNs }: BigIntStats): string => `${ino} ${size} ${mtimeNs}`;

export const fileStamp = (path: string): Promise<string> => stat(path, { bigint: true }).then(toStamp, () => "");

export function fileStampSync(path: string): string {
	try {
		return toStamp(statSync(path, { bigint: true }));
	} catch {
		return "";
	}
}
