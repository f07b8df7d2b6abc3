/** Adds checks, and keeps their generated sentences in step with their conditions. Pure. */
import { type CheckForm, checkForm, formatCheckForm } from "../../shared/check/check-form.ts";
import { checkSentence } from "../../shared/check/check-sentence.ts";
import type { PlainValue } from "../../shared/codec.ts";
import { isProgramReference } from "../../shared/lab/program-references.ts";
import { programService } from "../../shared/program/program.ts";
import type { Catalogue, LabEdit, Outline } from "../model.ts";
import type { OfferedMeasure } from "../offered-measures.ts";
import { asText, mapsAt, type RawMap } from "../raw-data.ts";
import type { Draft } from "./draft.ts";
import { freeName } from "./free-name.ts";

/** False once the author has written the check's sentence. */
export function hasGeneratedSentence({ expression, shows }: RawMap, catalogue: Catalogue): boolean {
	const condition = asText(expression);
	const generated = ["", condition, checkSentence(condition, catalogue)];
	return generated.includes(asText(shows));
}

/**
 * Rewrites the generated sentence of each check that an edit added, or whose condition it changed.
 * @param before the lab's data before the edit
 */
export function followCheckSentences(draft: Draft, before: PlainValue, catalogue: Catalogue): void {
	const earlierChecks = mapsAt(before, ["checks"]).map(({ value }) => value);
	const checks = mapsAt(draft.data, ["checks"]);
	for (const [index, { value, path }] of checks.entries()) {
		if (earlierChecks.some(({ expression, shows }) => expression === value.expression && shows === value.shows))
			continue;
		const earlier =
			checks.length === earlierChecks.length ? earlierChecks[index] : earlierChecks.find(({ id }) => id === value.id);
		if (earlier !== undefined && earlier.expression === value.expression) continue;
		const isGenerated = hasGeneratedSentence(earlier?.shows === value.shows ? (earlier ?? value) : value, catalogue);
		if (isGenerated && typeof value.shows === "string")
			draft.set([...path, "shows"], checkSentence(asText(value.expression), catalogue));
	}
}

/** The invariants of the lab's services, each labelled with its sentence. */
export function offeredInvariants({ entries }: Outline, catalogue: Catalogue): readonly OfferedMeasure[] {
	const used = new Set(
		entries.flatMap(({ services }) =>
			services.map(({ service }) => (isProgramReference(service) ? programService : service)),
		),
	);
	const services = catalogue.filter(({ name }) => used.has(name));
	// An invariant with an optional name exists only with certain settings.
	const isAlwaysThere = (invariant: string): boolean => services.some(({ names = [] }) => names.includes(invariant));
	const invariants = new Set(services.flatMap((service) => service.invariants ?? []).filter(isAlwaysThere));
	return [...invariants].map((name) => ({
		label: checkSentence(`holds ${name}`, catalogue),
		form: checkForm("invariant", { name }),
	}));
}

const idStemCharsMax = 56;

/** Such as `election-safety` or `visit-errors`. */
function idStem({ subject, name }: CheckForm): string {
	const isNamedEnough = subject === "invariant" || subject === "reported";
	const words = isNamedEnough ? name : `${name} ${subject}`;
	const stem = words.trim().replace(/([a-z])([A-Z])/g, "$1-$2");
	return stem
		.toLowerCase()
		.replace(/[^a-z0-9]+/g, "-")
		.slice(0, idStemCharsMax);
}

/** Appends a check with a free id and a generated sentence. */
export function newCheckEdits({ data }: Outline, form: CheckForm): readonly LabEdit[] {
	const ids = mapsAt(data, ["checks"]).map(({ value }) => value.id);
	const name = freeName(idStem(form), (candidate) => ids.includes(candidate));
	return [
		{ kind: "addCheck", expression: formatCheckForm(form) },
		{ kind: "set", path: ["checks", ids.length, "id"], value: name },
	];
}
