/**
 * Identifies a batch, so that saved results are never mixed with those of another lab, other options or another
 * simulator.
 */
import { hash } from "node:crypto";
import { engineVersion } from "../../core/event-log.ts";
import type { Correction } from "../../engine/services/corrections.ts";
import { registry } from "../../os/registry.ts";
import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import { type Infer, z } from "../../shared/encoding/schema.ts";
import { identityText } from "../../shared/lab/presentation-text.ts";
import { programVersion } from "../files/program-folder.ts";
import { rewordedLabs } from "./reworded-labs.ts";

/** Separate hashes, so that a message can name the difference. */
export const batchIdentity = z.strictObject({
	kind: z.string(),
	lab: z.string(),
	options: z.string(),
	simulator: z.string(),
});
export type BatchIdentity = Infer<typeof batchIdentity>;

export const hashJson = (value: unknown): string => hash("sha256", canonicalJson(value));

/** Services added since 0.4.0. No earlier result depends on them, so their first version changes no identity. */
const addedServices: readonly string[] = [
	"cache 1",
	"queue 1",
	"queue-worker 1",
	"register-client 1",
	"db-client 1",
	"db-monitor 1",
	"db-server 1",
	"paxos-acceptor 1",
	"paxos-proposer 1",
];

/** The versions that determine the events of a run. */
export function simulatorVersions(): { readonly engineVersion: number; readonly versions: readonly string[] } {
	const versions = [...registry.values()].map(({ name, version }) => `${name} ${version}`);
	return { engineVersion, versions: versions.filter((version) => !addedServices.includes(version)).sort() };
}

/**
 * Versions whose checks, measures and searches give the same results as an earlier version. They keep its identity, and
 * so continue its batches.
 */
const equivalentVersions: { readonly [version: string]: string } = {
	"0.4.0": "0.3.0",
	"0.5.0": "0.3.0",
	"0.6.0": "0.3.0",
	"0.7.0": "0.3.0",
	"0.8.0": "0.3.0",
	"0.9.0": "0.3.0",
};

interface BatchInputs {
	readonly labText: string;
	/** Everything else that a result depends on, as JSON. */
	readonly options: unknown;
	/** Those of the batch's setup. A batch without any has the identity that it had before them. */
	readonly corrections?: readonly Correction[];
}

/** @param kind the command, such as `sweep` */
export function identifyBatch(kind: string, { labText, options, corrections = [] }: BatchInputs): BatchIdentity {
	// Checks and measures have no version of their own, so the program's version counts too.
	const version = programVersion();
	// Sandboxes 2 to 4 differ only at limits and in corners of Python's asyncio, so a batch of programs continues.
	const lab = hashJson(identityText(labText).replace(/\n# sandbox version [34]\n/, "\n# sandbox version 2\n"));
	return {
		kind,
		lab: Object.values(rewordedLabs).find(({ present }) => present === lab)?.released ?? lab,
		options: hashJson(options),
		simulator: hashJson([equivalentVersions[version] ?? version, simulatorVersions(), ...corrections]),
	};
}

const differenceTexts: { readonly [field in keyof BatchIdentity]: string } = {
	kind: "another command",
	lab: "a different lab file",
	options: "other options",
	simulator: "another version of Quorate",
};

/** @returns a phrase such as `other options`; null if the identities are equal */
export function identityDifference(first: BatchIdentity, second: BatchIdentity): string | null {
	const field = (Object.keys(differenceTexts) as (keyof BatchIdentity)[]).find((name) => first[name] !== second[name]);
	return field === undefined ? null : differenceTexts[field];
}
