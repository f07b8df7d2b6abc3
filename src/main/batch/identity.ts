/**
 * Identifies a batch, so that saved results are never mixed with those of another lab, other options or another
 * simulator.
 */
import { hash } from "node:crypto";
import { engineVersion } from "../../core/event-log.ts";
import { registry } from "../../os/registry.ts";
import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import { type Infer, z } from "../../shared/encoding/schema.ts";
import { withoutPresentation } from "../../shared/lab/presentation-text.ts";
import { programVersion } from "../files/program-folder.ts";
import { raisedVersions } from "../run/parts.ts";

/** Separate hashes, so that a message can name the difference. */
export const batchIdentity = z.strictObject({
	kind: z.string(),
	lab: z.string(),
	options: z.string(),
	simulator: z.string(),
});
export type BatchIdentity = Infer<typeof batchIdentity>;

export const hashJson = (value: unknown): string => hash("sha256", canonicalJson(value));

interface BatchInputs {
	readonly labText: string;
	/** Everything else that a result depends on, as JSON. */
	readonly options: unknown;
}

/** @param kind the command, such as `sweep` */
export function identifyBatch(kind: string, { labText, options }: BatchInputs): BatchIdentity {
	return {
		kind,
		lab: hashJson(withoutPresentation(labText)),
		options: hashJson(options),
		// Checks and measures have no version of their own, so the program's version counts too.
		simulator: hashJson([programVersion(), engineVersion, raisedVersions(registry)]),
	};
}

const differenceTexts: { readonly [field in keyof BatchIdentity]: string } = {
	kind: "another command",
	simulator: "another version of Quorate",
	lab: "a different lab file",
	options: "other options",
};

/** @returns a phrase such as `other options`; null if the identities are equal */
export function identityDifference(first: BatchIdentity, second: BatchIdentity): string | null {
	const field = (Object.keys(differenceTexts) as (keyof BatchIdentity)[]).find((name) => first[name] !== second[name]);
	return field === undefined ? null : differenceTexts[field];
}
