/** The backup of an assignment: its key, with the teacher's marks, rules and class list if there are any. Pure. */
import { z } from "../../../shared/encoding/schema.ts";
import { type AssignmentKey, answerKeySchema, newestVersion, parseFile } from "../../assignment/assignment.ts";
import { type SharedChange, sharedChanges } from "./shared-marks.ts";

/** The first versions of a key's file and of its `marks` that hold any marks, and the release of the answers. */
const firstVersions = { marks: { file: 13, marks: 7 }, release: { file: 14, marks: 9 } } as const;

export const backupBytesMax = 67_108_864;

const backupSchema = answerKeySchema.extend({
	marks: z
		.strictObject({
			version: z.literal([firstVersions.marks.marks, firstVersions.release.marks]),
			/** The key's own version, which is part of its content id. */
			keyVersion: answerKeySchema.shape.version,
			changes: sharedChanges,
		})
		.optional(),
});

export interface Backup {
	readonly key: AssignmentKey;
	readonly changes: readonly SharedChange[];
}

/** Also reads a key alone, as earlier releases saved it. @throws QuorateError `usage` */
export function readBackup(json: string, fileName: string): Backup {
	const { marks, ...key } = parseFile(json, { kind: "key", schema: backupSchema, fileName });
	return { key: { ...key, version: marks?.keyVersion ?? key.version }, changes: marks?.changes ?? [] };
}

export function formatBackup({ key, changes }: Backup): string {
	const needed = firstVersions[changes.some(({ input }) => input.kind === "answerRelease") ? "release" : "marks"];
	const marks = { version: needed.marks, keyVersion: key.version, changes };
	const file = changes.length === 0 ? key : { ...key, version: newestVersion(needed.file, key.version), marks };
	return `${JSON.stringify(file)}\n`;
}
