/** Names, descriptions and file extensions of the export formats, for the CLI and the window. Pure. */

export const exportFormats = [
	"jsonl",
	"csv",
	"csv-excel",
	"shiviz",
	"trace",
	"otlp",
	"pcapng",
	"svg-topology",
	"svg-timeline",
	"html",
] as const;
export type ExportFormat = (typeof exportFormats)[number];

/** A replay is not converted from events: it contains the stored run. */
export const exportChoices = [...exportFormats, "replay"] as const;
export type ExportChoice = (typeof exportChoices)[number];

export interface ExportFormatInfo {
	/** Short user-facing description. */
	readonly summary: string;
	/** File extension, without the leading dot. */
	readonly extension: string;
	readonly mediaType: string;
	/** Binary output must not be written to a terminal. */
	readonly isBinary: boolean;
}

export const exportFormatInfo: { readonly [F in ExportChoice]: ExportFormatInfo } = {
	jsonl: {
		summary: "one JSON object per event, with all its data",
		extension: "jsonl",
		mediaType: "application/jsonl",
		isBinary: false,
	},
	csv: { summary: "table with commas, for programs", extension: "csv", mediaType: "text/csv", isBinary: false },
	"csv-excel": {
		summary: "table for Excel, LibreOffice and other spreadsheets",
		extension: "excel.csv",
		mediaType: "text/csv",
		isBinary: true,
	},
	shiviz: {
		summary: "log with vector clocks, for ShiViz",
		extension: "shiviz.log",
		mediaType: "text/plain",
		isBinary: false,
	},
	trace: {
		summary: "nodes, spans and messages over time, for Perfetto and chrome://tracing",
		extension: "trace.json",
		mediaType: "application/json",
		isBinary: false,
	},
	otlp: {
		summary: "spans and messages as OpenTelemetry JSON, for Jaeger and others",
		extension: "otlp.json",
		mediaType: "application/json",
		isBinary: false,
	},
	pcapng: {
		summary: "messages as packets, for Wireshark",
		extension: "pcapng",
		mediaType: "application/x-pcapng",
		isBinary: true,
	},
	"svg-topology": {
		summary: "drawing of the cluster at one time",
		extension: "topology.svg",
		mediaType: "image/svg+xml",
		isBinary: false,
	},
	"svg-timeline": {
		summary: "drawing of the timeline",
		extension: "timeline.svg",
		mediaType: "image/svg+xml",
		isBinary: false,
	},
	html: { summary: "report on one page, to hand in", extension: "html", mediaType: "text/html", isBinary: false },
	replay: {
		summary: "web page that plays the run, without installing Quorate",
		extension: "replay.html",
		mediaType: "text/html",
		isBinary: true,
	},
};
