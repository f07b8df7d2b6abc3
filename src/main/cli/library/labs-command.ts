/** `quorate labs`: lists the labs. */

import type { LabDescription } from "../../../shared/lab/describe.ts";
import { formatDurationUs } from "../../../shared/units.ts";
import { type Catalogue, describeLabs } from "../../catalog/lab-catalog.ts";
import type { CommandContext } from "../command-context.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { wrapText } from "../format.ts";
import { type LibraryFlag, libraryOf, libraryOption } from "../library-flag.ts";
import type { Terminal } from "../terminal.ts";

export function addLabsCommand({ program, terminal, finish }: CommandContext): void {
	program
		.command("labs")
		.description("list the labs with their parameters and variants")
		.option("--json", "print JSON")
		.option(...libraryOption)
		.action((flags: { json?: boolean }) => finish(labsCommand(flags, terminal)));
}

function labsCommand({ json, ...flags }: LibraryFlag & { readonly json?: boolean }, terminal: Terminal): ExitCode {
	const { labs, invalid } = describeLabs({ library: libraryOf(flags) });
	if (json === true) terminal.line(JSON.stringify({ labs: labs.map(toJson), invalid }));
	else for (const lab of labs) printLab(lab, terminal);
	if (json !== true)
		for (const { file, problem } of invalid)
			terminal.note(`quorate: ${file} cannot be used:\n  ${problem.replaceAll("\n", "\n  ")}`);
	return exitCodes.ok;
}

type ListedLab = Catalogue<LabDescription>["labs"][number];

function toJson(lab: ListedLab): object {
	const { id, title, shows, topic, incident, durationUs, parameters, checks, variants, isOwn } = lab;
	return { id, title, shows, topic, incident, durationUs, parameters, checks, variants, isOwn };
}

function printLab({ id, title, shows, durationUs, parameters, variants, isOwn }: ListedLab, terminal: Terminal): void {
	terminal.line(
		`${terminal.style(id, "bold")}  ${title} (${formatDurationUs(durationUs)}${isOwn ? ", in your library" : ""})`,
	);
	for (const line of wrapText(shows.trim(), terminal.columns - 4)) terminal.line(`    ${line}`);
	for (const parameter of parameters) {
		terminal.line(
			`${`    --set ${parameter.name}=${String(parameter.default)}`.padEnd(40)} ${parameter.title}${rangeText(parameter)}`,
		);
	}
	for (const { id, title, breaks, fixes } of variants) {
		const parts = [title, breaks && `makes "${breaks}" fail`, fixes && `makes "${fixes}" pass`];
		terminal.line(`${`    --variant ${id}`.padEnd(40)} ${parts.filter(Boolean).join("; ")}`);
	}
	terminal.line();
}

function rangeText(parameter: LabDescription["parameters"][number]): string {
	if (parameter.type === "choice") return ` (${parameter.choices.join(", ")})`;
	return "min" in parameter ? ` (${parameter.min} to ${parameter.max})` : "";
}
