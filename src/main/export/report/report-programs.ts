/** The report's copy of the programs and scripts that were run on the one computer, as they were at that time. */
import { decodeUtf8 } from "../../../os/common/utf8.ts";
import { sourceLoaded } from "../../../os/shell/fact-names.ts";
import { decodeOrNull, oneLine } from "../../../shared/events/preview.ts";
import { type FactValue, isMalformedFact } from "../../../shared/fact.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { pluralise } from "../../../shared/plural.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import type { StoredEvent } from "../../session-store/reader.ts";
import { factNameOf } from "../../timeline/cluster-sampler.ts";
import { decodeEvent } from "../source.ts";
import { folded, htmlElement, text } from "./report-html.ts";

/** Of all listings together. */
const sourceCharsMax = 1_000_000;
const filesMax = 50;
/** Of one file. A student saves and runs a program many times before it works. */
const versionsMax = 10;
const pathCharsMax = 200;

interface Version {
	readonly source: string;
	/** It was only loaded by other programs. */
	isModule: boolean;
	readonly firstUs: number;
	lastUs: number;
	runCount: number;
}

export class RunPrograms {
	/** By path, in the order of their first run. The version that ran last comes last. */
	readonly files = new Map<string, Version[]>();
	/** Whether a limit has left out a file or a version. */
	isTruncated = false;
	readonly #nameIndex: number;
	#charCount = 0;

	constructor(plan: Plan) {
		this.#nameIndex = plan.names.indexOf(sourceLoaded);
	}

	/** Without the modules that they loaded. */
	get mainNames(): readonly string[] {
		const mains = [...this.files].filter(([, versions]) => versions.some(({ isModule }) => !isModule));
		return mains.map(([path]) => oneLine(path, pathCharsMax));
	}

	apply(stored: StoredEvent): void {
		if (this.#nameIndex < 0 || factNameOf(stored) !== this.#nameIndex) return;
		const { atUs, body } = decodeEvent(stored);
		const value = decodeOrNull(body);
		if (!isMalformedFact(sourceLoaded, value)) this.#add(value as FactValue<typeof sourceLoaded>, atUs);
	}

	#add({ path, content, isModule }: FactValue<typeof sourceLoaded>, atUs: number): void {
		const source = decodeUtf8(content);
		const versions = this.files.get(path) ?? [];
		const known = versions.find((version) => version.source === source);
		const version = known ?? { source, isModule, firstUs: atUs, lastUs: atUs, runCount: 0 };
		if (!isModule) version.runCount++;
		if (!isModule || version.isModule) version.lastUs = atUs;
		version.isModule &&= isModule;
		this.files.set(path, [...versions.filter((other) => other !== known), version]);
		if (known === undefined) this.#charCount += source.length;
		this.#dropOldest(path);
	}

	/** Earlier versions go first, so that the final state of each program stays. */
	#dropOldest(latestPath: string): void {
		if ((this.files.get(latestPath)?.length ?? 0) > versionsMax) this.#dropFirstVersion(latestPath);
		while (this.#charCount > sourceCharsMax || this.files.size > filesMax) {
			const paths = [...this.files.keys()];
			const revised = paths.find((path) => (this.files.get(path)?.length ?? 0) > 1);
			this.#dropFirstVersion(revised ?? paths[0] ?? latestPath);
		}
	}

	#dropFirstVersion(path: string): void {
		const versions = this.files.get(path) ?? [];
		this.#charCount -= versions.shift()?.source.length ?? 0;
		if (versions.length === 0) this.files.delete(path);
		this.isTruncated = true;
	}
}

function usageText({ isModule, runCount, firstUs, lastUs }: Version): string {
	if (isModule) return `loaded by a program at ${formatAccountTime(firstUs)}`;
	if (runCount === 1) return `run at ${formatAccountTime(lastUs)}`;
	return `run ${pluralise(runCount, "time")}, last at ${formatAccountTime(lastUs)}`;
}

/** Lines are numbered as in a traceback. Each is escaped by itself, so that a bidirectional control ends with it. */
function listing({ source }: Version): string {
	const lines = source
		.replace(/^\ufeff/, "")
		.replace(/(?:\r\n?|\n)$/, "")
		.split(/\r\n?|\n/);
	return htmlElement("ol", lines.map((line) => htmlElement("li", text(line))).join(""), "listing mono");
}

function fileHtml(path: string, versions: readonly Version[]): readonly string[] {
	const name = oneLine(path, pathCharsMax);
	return versions.toReversed().map((version, index) => {
		if (index > 0) return folded(`An earlier version of ${name}, ${usageText(version)}`, [listing(version)]);
		return htmlElement("h3", `${text(name)}, ${usageText(version)}`) + listing(version);
	});
}

/** Empty if no program was run. */
export function programsSection({ files, isTruncated }: RunPrograms): string {
	if (files.size === 0) return "";
	const content = [...files].flatMap(([path, versions]) => fileHtml(path, versions));
	const omission = isTruncated ? [htmlElement("p", "Older programs or versions are left out.", "shows")] : [];
	return folded("The programs that were run", [...content, ...omission], { isOpen: true });
}
