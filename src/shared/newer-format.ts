/** The words with which Quorate refuses a file from a newer release. docs/reference/versions.md lists the formats. */

export interface FormatLimit {
	/** In the singular: `session format`, `sandbox version`. */
	readonly name: string;
	/** The newest version that this release reads. */
	readonly versionMax: number;
}

export const updateAdvice = "Update Quorate on this computer.";

export function describeFormatLimit({ name, versionMax }: FormatLimit): string {
	return `this version of Quorate reads ${name}s up to ${versionMax}`;
}

/** Continues a sentence whose subject is the file. */
export function describeNewerFormat(version: number, limit: FormatLimit): string {
	return `has ${limit.name} ${version}; ${describeFormatLimit(limit)}`;
}
