/** Metadata of an exported file: the source session and the exported part of it. */
import { basename } from "node:path";
import { toHex } from "../../core/digest.ts";
import type { ExportFormat } from "../../shared/session/export-formats.ts";
import {
	buildExportMetadata,
	describeFilters,
	type ExportMetadata,
	type ExportScope,
} from "../../shared/session/export-metadata.ts";
import type { ExportFilter, ExportSource } from "./source.ts";

const extension = ".quorate";

function sessionName(path: string): string {
	const name = basename(path);
	return name.endsWith(extension) ? name.slice(0, -extension.length) : name;
}

function toExportScope({ header, damage }: ExportSource, filter: ExportFilter): ExportScope {
	const { fromUs, toUs, nodes, kinds, search, searchLine } = filter;
	return {
		...(fromUs === undefined ? {} : { fromUs }),
		...(toUs === undefined ? {} : { toUs }),
		...(nodes === undefined ? {} : { nodes }),
		...(kinds === undefined ? {} : { kinds }),
		...(search === undefined || search.isEmpty ? {} : { search: searchLine ?? "" }),
		otherOmissions: [
			...(header.detail === "full" ? [] : [`events saved at detail ${header.detail}`]),
			...((damage ?? null) === null ? [] : ["undamaged part of a damaged file"]),
		],
	};
}

/** Describes what the export omits from the session. */
export function describeOmissions(source: ExportSource, filter: ExportFilter): readonly string[] {
	return describeFilters(source.plan, source.head(filter.branch ?? 0).untilUs, toExportScope(source, filter));
}

/** @param atUs the time shown, for a snapshot drawing */
export function buildMetadata(
	source: ExportSource,
	filter: ExportFilter,
	format: ExportFormat,
	atUs?: number,
): ExportMetadata {
	const { header, plan, path } = source;
	const { branch = 0 } = filter;
	const head = source.head(branch);
	const run = {
		format,
		labVersion: header.labVersion,
		seed: header.seed,
		...(path === undefined ? {} : { session: sessionName(path) }),
		branch,
		sessionEvents: head.eventCount,
		sessionUntilUs: head.untilUs,
		sessionFinished: head.finished,
		digest: toHex(head.digest),
		engineVersion: header.engineVersion,
	};
	return buildExportMetadata(plan, run, { ...toExportScope(source, filter), ...(atUs === undefined ? {} : { atUs }) });
}
