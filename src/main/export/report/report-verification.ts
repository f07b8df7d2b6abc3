/** Identifies the reported run, and says how to repeat it. */

import { basename } from "node:path";
import { toHex } from "../../../core/digest.ts";
import { isEndless } from "../../../shared/plan/free-play.ts";
import { nodeNounOf } from "../../../shared/plan/node-noun.ts";
import { pluraliseUngrouped } from "../../../shared/plural.ts";
import { branchLabel, branchOriginLabel } from "../../../shared/projection/common-labels.ts";
import { joinShellWords } from "../../../shared/text/shell-words.ts";
import { formatAccountTime, formatShortDuration } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";
import { buildMetadata, describeOmissions } from "../metadata.ts";
import type { ExportSource } from "../source.ts";
import type { ReportData } from "./report-data.ts";
import { htmlElement, section, text } from "./report-html.ts";

/** A longer command would crowd the first page, and nobody would type it. */
const commandCharsMax = 240;
const digestCharsShown = 12;

export const sessionFileWord = ({ path }: ExportSource): string =>
	joinShellWords([path === undefined ? "SESSION.quorate" : basename(path)]);

/** For the first page. */
export function rerunSection({ source, branch, rerunCommandLine }: ReportData): string {
	const title = "Run it again";
	if ((source.damage ?? null) !== null)
		return section(title, htmlElement("p", "Only an undamaged copy of the session file can be verified."));
	const isShort = rerunCommandLine !== null && rerunCommandLine.length <= commandCharsMax;
	const command = isShort ? rerunCommandLine : `quorate verify ${sessionFileWord(source)}`;
	const digest = toHex(branch.head.digest).slice(0, digestCharsShown);
	const identity = htmlElement("span", `engine ${source.header.engineVersion} · digest ${digest}`, "shows");
	return section(title, htmlElement("p", `${htmlElement("code", text(command))} ${identity}`, "apart"));
}

export function runDetailsList({ source, branch, atUs, filter }: ReportData): string {
	const { plan, header } = source;
	const { session } = buildMetadata(source, filter, "html");
	const parameters = Object.entries(plan.parameters).map(([name, value]) => `${name} = ${String(value)}`);
	const details: readonly (readonly [string, string])[] = [
		["Lab", `${header.labId}, version ${header.labVersion}`],
		["Variant", plan.variant === "" ? "none" : plan.variant],
		["Parameters", parameters.length === 0 ? "none" : parameters.join(", ")],
		["Seed", String(header.seed)],
		...(session === undefined ? [] : [["Session", session] as const]),
		[
			"Run",
			`${formatShortDuration(branch.head.untilUs)} of simulation time, ${formatThousands(branch.head.eventCount)} events${branch.head.finished || isEndless(plan) ? "" : ", not finished"}`,
		],
		...(branch.parent < 0
			? []
			: [
					[
						"Branch",
						`${branchLabel(branch.branch)}, ${branchOriginLabel(branch.parent, formatAccountTime(branch.forkUs))}`,
					] as const,
				]),
		["Content", describeOmissions(source, filter).join("; ") || `everything up to ${formatAccountTime(atUs)}`],
		[
			"Cluster",
			`${pluraliseUngrouped(plan.nodes.length, nodeNounOf(plan).one)}, ${pluraliseUngrouped(plan.links.length, "link")}`,
		],
		...(header.createdMs === 0 ? [] : [["Recorded", new Date(header.createdMs).toISOString()] as const]),
		[
			"Versions",
			`engine ${header.engineVersion}, events ${header.eventSchemaVersion}, session format ${header.formatVersion}`,
		],
	];
	const digest = `<dt>Digest</dt><dd><code>${toHex(branch.head.digest)}</code></dd>`;
	return `<dl>${details.map(([name, value]) => `<dt>${text(name)}</dt><dd>${text(value)}</dd>`).join("")}${digest}</dl>`;
}

export function verificationSection({ source, branch, rerunCommandLine }: ReportData): string {
	const file = sessionFileWord(source);
	const branchNumber = branch.branch;
	return section(
		"How to verify this report",
		htmlElement(
			"p",
			"This report was made from a session file. With that file, Quorate can repeat the run and compare every event:",
		),
		`<pre>${text(`quorate verify ${file}\nquorate info ${file}`)}</pre>`,
		htmlElement(
			"p",
			`The first command repeats the run. The second one shows the digest, which must be the same as in this report: ${toHex(branch.head.digest).slice(0, digestCharsShown)}… for ${branchLabel(branchNumber)}. In the window, open the file and select “Verify”.`,
		),
		...(rerunCommandLine === null
			? [htmlElement("p", "This run cannot be repeated without the session file.", "shows")]
			: [
					htmlElement("p", "Without the file, this command gives the same run with the same digest:"),
					`<pre>${text(rerunCommandLine)}</pre>`,
				]),
	);
}
