/** The backup of an assignment: its key, with the teacher's marks, rules and class list if there are any. Pure. */
import { z } from "../../../shared/encoding/schema.ts";
import { type AssignmentKey, answerKeySchema, assignmentVersion, parseFile } from "../../assignment/assignment.ts";
import { type SharedChange, sharedChanges } from "./shared-marks.ts";

/** Marks format 7 lacks the release of the answers. */
const marksVersion = 9;

export const backupBytesMax = 67_108_864;

const backupSchema = answerKeySchema.extend({
	marks: z
		.strictObject({
			version: z.literal([7, marksVersion]),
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
	const marks = { version: marksVersion, keyVersion: key.version, changes };
	const file = changes.length === 0 ? key : { ...key, version: assignmentVersion, marks };
	return `${JSON.stringify(file)}\n`;
}
