/** What a teacher has entered for a design task. Apart from the form, so that the contract loads no compiler. Pure. */
import { type Infer, text, z } from "../../shared/encoding/schema.ts";

export const taskLimits = { titleChars: 100, goalChars: 1_000 } as const;

/**
 * By the `key` of a field. Numbers are stored as they were typed. The form of a saved task also has its `lesson`, and
 * the `version` of the files that it was read from.
 */
export const taskEdits = z.record(text(200), z.union([text(taskLimits.goalChars), z.boolean()]));
export type TaskEdits = Infer<typeof taskEdits>;
