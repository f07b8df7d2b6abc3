/** Lists and describes labs for the window. Only reads files. */

import { basename } from "node:path";
import type { CallReply } from "../../contract/calls.ts";
import type { ServiceRegistry } from "../../core/node-api.ts";
import { compile, type LabText } from "../../engine/run/lab-text.ts";
import { serviceProfiles } from "../../os/registry.ts";
import { QuorateError } from "../../shared/errors.ts";
import { describeLab } from "../../shared/lab/compile.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { mapLabModules, toReference } from "../../shared/program/module-references.ts";
import type { CatalogFolders } from "../catalog/catalog-folders.ts";
import { FileSummaries } from "../catalog/file-summaries.ts";
import {
	guideOfIdenticalLab,
	labFile,
	readCatalogue,
	readLab,
	readLabFile,
	resolveLabName,
	stripFileName,
} from "../catalog/lab-catalog.ts";
import { fileStampSync } from "../files/file-stamp.ts";
import { buildClusterThumbnail } from "./cluster-thumbnail.ts";

const listedLabsMax = 10_000;
const invalidLabsListedMax = 100;
const problemCharsMax = 4_000;

export interface ListOptions extends CatalogFolders {
	/** Cache of previously read files. */
	readonly summaries?: FileSummaries;
}

function keywordsOf({ nodes }: Plan): readonly string[] {
	const names = new Set(nodes.flatMap(({ services }) => services.map(({ service }) => service)));
	const profiles = serviceProfiles.filter(({ name }) => names.has(name));
	const terms = profiles.flatMap(({ title, keywords, category }) =>
		category === "internal" ? [] : [title, ...keywords],
	);
	return [...new Set(terms)];
}

/** Compiles each lab for its thumbnail and its keywords. */
export function listLabs(
	registry: ServiceRegistry,
	{ summaries = new FileSummaries(), ...folders }: ListOptions = {},
): CallReply<"labs.list"> {
	const summariseLab = (lab: LabText, id: string) => {
		const { plan, description } = compile(lab, registry, {});
		const { title, shows, durationUs, freePlaySpeed, cardValues, topic, place, keywords = [] } = description;
		const cluster = buildClusterThumbnail(plan, summaries);
		const nodeCount = plan.nodes.length;
		return {
			id,
			title,
			shows,
			durationUs,
			freePlaySpeed,
			...(cardValues && { cardValues }),
			topic,
			place,
			keywords,
			serviceKeywords: keywordsOf(plan),
			nodeCount,
			cluster,
		};
	};
	const { labs, invalid } = readCatalogue(
		(lab, id) => summaries.getOrCompute({ kind: "lab", id, text: lab.text }, () => summariseLab(lab, id)),
		folders,
	);
	return {
		labs: labs.slice(0, listedLabsMax),
		invalid: invalid
			.slice(0, invalidLabsListedMax)
			.map((lab) => ({ ...lab, problem: lab.problem.slice(0, problemCharsMax) })),
	};
}

/** A lab as stored in a session. */
export interface StoredLab {
	readonly text: string;
	/** Empty in older sessions, which store no guide. */
	readonly guide: string;
}

/**
 * @param lab a lab id validated by the contract, never a path
 * @param stored the lab of a session, described instead of the built-in one
 */
export function describeLabFully(
	{
		lab,
		stored,
		library,
	}: { readonly lab: string; readonly stored?: StoredLab | undefined; readonly library?: string },
	folder?: string,
): CallReply<"labs.describe"> {
	if (stored === undefined) {
		const { text, fileName, guide } = readLab(library === undefined ? lab : resolveLabName(lab, library), folder);
		return {
			lab: { ...describeLab(text, fileName, serviceProfiles), id: lab },
			guide,
			guideFrom: "lab",
			text: mapLabModules(text, toReference),
		};
	}
	const { text, guide } = stored;
	const builtInGuide = guide === "" ? guideOfIdenticalLab(lab, text, folder) : "";
	return {
		lab: describeLab(text, labFile, serviceProfiles),
		guide: guide || builtInGuide,
		guideFrom: builtInGuide === "" ? "lab" : "program",
		text: mapLabModules(text, toReference),
	};
}

/** Result of reading a user's lab file. `stored` and `lab` are null if the file has errors. */
export interface UserLabResult {
	readonly stored: StoredLab | null;
	readonly lab: { readonly id: string; readonly title: string; readonly durationUs: number } | null;
	readonly problem: string;
	/** By path: the program files that were looked for, each stamped before it was read. */
	readonly programStamps?: ReadonlyMap<string, string>;
}

function refuseUploadedPrograms(): never {
	throw new QuorateError(
		"lab-invalid",
		"This lab runs program files, which did not come with it. Put the lab's folder into the folder labs of your library.",
	);
}

/**
 * Reads and compiles a user's lab file without running it.
 * @param fileName used in error messages; an uploaded copy has another name
 */
export function readUserLab(
	{ path, fileName }: { readonly path: string; readonly fileName: string },
	registry: ServiceRegistry,
): UserLabResult {
	const programStamps = new Map<string, string>();
	const stamp = (program: string): void =>
		void programStamps.set(program, programStamps.get(program) ?? fileStampSync(program));
	try {
		const lab = readLabFile(path, fileName, basename(path) === fileName ? stamp : refuseUploadedPrograms);
		const { id, title, durationUs } = compile(lab, registry, {}).description;
		return { stored: { text: lab.text, guide: lab.guide }, lab: { id, title, durationUs }, problem: "", programStamps };
	} catch (error) {
		if (!(error instanceof QuorateError) || error.code === "internal") throw error;
		return {
			stored: null,
			lab: null,
			problem: stripFileName(error.message, fileName).slice(0, problemCharsMax),
			programStamps,
		};
	}
}
