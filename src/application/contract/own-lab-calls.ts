/** Calls for user-supplied lab files, which are opened like sessions and may change while open. Pure. */
import { bytes, count, durationUs, type Infer, labId, text, z } from "../../shared/encoding/schema.ts";

/** Assigned by the lab service and valid until it exits. */
export const ownLabId = z.string().regex(/^o[1-9]\d{0,9}$/);
export const ownLabBytesMax = 4_000_000;
export const ownLabsMax = 16;

export const ownLabView = z.strictObject({
	own: ownLabId,
	/** File name. */
	file: text(255),
	/** The last valid version, which can be run; null if there is none yet. */
	lab: z.strictObject({ id: labId, title: text(4_096), durationUs }).nullable(),
	/** Incremented on each change of the file. */
	version: count,
	/** Errors in the current file, one per line, with line and column. Empty if it is valid. */
	problem: text(4_096),
});

export type OwnLabView = Infer<typeof ownLabView>;

export const ownLabCalls = {
	/** Opens a file that was dropped on the window or selected in a browser. With `own`, it replaces that lab. */
	"ownLabs.open": {
		request: z.strictObject({ own: ownLabId.nullable(), name: text(255), bytes: bytes(ownLabBytesMax) }),
		reply: z.strictObject({ lab: ownLabView }),
	},
} as const;
