/** The calls that export a run, and preview an export. Pure. */
import { bytes, index, list, runId, text, timeUs, z } from "../shared/encoding/schema.ts";
import { exportChoices, exportFormats } from "../shared/session/export-formats.ts";
import { story } from "../shared/story/story.ts";
import { jobView } from "./library-views.ts";
import { kindFilter, nodeFilter } from "./log-calls.ts";

export const previewBytesMax = 32_000_000;

/** Null filters match everything. */
const exportOptions = {
	runId,
	fromUs: timeUs.nullable(),
	toUs: timeUs.nullable(),
	kinds: kindFilter,
	nodes: nodeFilter,
	/** A search query; only matching events are exported. */
	search: text(1_000).nullable(),
	/** Leaves the causes of failures out of a report, which saves running the lab again. */
	omitsCauses: z.boolean().optional(),
	/** Options for drawings: the time of the topology or of a replay (null: the end), and the vertex positions. */
	drawing: z
		.strictObject({
			atUs: timeUs.nullable(),
			theme: z.enum(["light", "dark"]),
			/** Author of a report; if empty, taken from the notes. Stored only in the report. */
			by: text(200),
			/** A timeline of events, instead of states. */
			isEveryEvent: z.boolean().optional(),
			/** A timeline draws this story's request. */
			story: story.optional(),
			/** Vertex positions in layout units. */
			places: list(
				z.strictObject({ vertex: index, x: z.number().min(-1e6).max(1e6), y: z.number().min(-1e6).max(1e6) }),
				8_192,
			),
		})
		.nullable(),
};

export const exportCalls = {
	"jobs.export": {
		request: z
			.strictObject({
				...exportOptions,
				format: z.enum(exportChoices),
				/** For a replay, which ignores the filters. */
				hasNotes: z.boolean().optional(),
				/** Prints a report. Only the desktop application can. */
				isPdf: z.boolean().optional(),
			})
			.refine(({ format, isPdf }) => isPdf !== true || format === "html", "only a report can be a PDF"),
		reply: z.strictObject({ job: jobView }),
	},
	/** The start of the file that `jobs.export` would write. It is no job, and ends with its call. */
	"exports.preview": {
		request: z.strictObject({
			...exportOptions,
			format: z.enum(exportFormats),
			bytesMax: z.int().min(1).max(previewBytesMax),
		}),
		reply: z.strictObject({ bytes: bytes(previewBytesMax), isTruncated: z.boolean() }),
	},
} as const;
