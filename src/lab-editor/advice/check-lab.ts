/**
 * Compiles a lab, all of its variants and its free play, and reports errors and traps with their positions. Serves the editor and
 * `quorate lab check`. Pure.
 */

import { compileLab } from "../../shared/lab/compile.ts";
import { type LabProblem as CompilerProblem, LabProblemsError } from "../../shared/lab/problems.ts";
import { entriesMax } from "../../shared/lab/schema.ts";
import type { ServiceInfo } from "../../shared/lab/services.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { detachFiles } from "../../shared/program/attached-files.ts";
import type { LabProblem, Outline } from "../model.ts";
import { readOutline } from "../outline.ts";
import { asText, mapsAt, rawAt } from "../raw-data.ts";
import { columnOf } from "../text/yaml-tree.ts";
import { findUnguardedDurations } from "./duration-trap.ts";
import { findIdleFaults, findOverloads } from "./load-trap.ts";
import { findUnreachableReceivers } from "./path-needs.ts";
import { findUnmetNeeds } from "./service-needs.ts";
import { findAmbiguousLeaders, findFifoJitter, findLateCommands, type Trap, type TrapContext } from "./traps.ts";
import { findUnusedServices } from "./unused-services.ts";
import { findDuplicateChecks, findEndlessWaits, findIneffectiveCommands } from "./useless-entries.ts";

export interface LabCheck {
	/** Errors first, each kind in the order of the file. */
	readonly problems: readonly LabProblem[];
	/** The base lab; undefined if it has errors. */
	readonly plan: Plan | undefined;
}

type Finding = Omit<LabProblem, "variant">;

export function toFinding(
	severity: Finding["severity"],
	{ message, cause, typo, offset, endOffset, line, column }: CompilerProblem,
): Finding {
	return { severity, message, cause, typo, from: offset, to: endOffset, line, column };
}

function locateTrap(text: string, outline: Outline, { path, ...content }: Trap): Finding {
	const { from, to } = outline.rangeOf(path);
	return {
		severity: "warning",
		...content,
		from,
		to,
		line: text.slice(0, from).split(/\r\n?|\n/).length,
		column: columnOf(text, from) + 1,
	};
}

function findTraps(context: TrapContext): readonly Trap[] {
	// A variant that is meant to break a check may well do so by overload or delay.
	const isMeantToFail = context.variant?.value.breaks !== undefined;
	return [
		...findUnmetNeeds(context),
		...findUnreachableReceivers(context),
		...findLateCommands(context),
		...findEndlessWaits(context),
		...findIneffectiveCommands(context),
		...findIdleFaults(context),
		...findAmbiguousLeaders(context),
		...(context.variant === undefined ? [...findDuplicateChecks(context), ...findUnguardedDurations(context)] : []),
		...(isMeantToFail ? [] : [...findOverloads(context), ...findFifoJitter(context)]),
	];
}

function findFreePlayProblems(text: string, services: readonly ServiceInfo[]): readonly Finding[] {
	try {
		const { locatedWarnings } = compileLab({ text, fileName: "", services, overrides: { freePlay: true } });
		return locatedWarnings.map((warning) => toFinding("warning", warning));
	} catch (error) {
		if (!(error instanceof LabProblemsError)) throw error;
		return error.problems.map((problem) => toFinding("error", problem));
	}
}

/**
 * Parameters have their default values, or those of the variant.
 * @param input.text with the files of its programs attached
 */
export function checkLab({
	text: labText,
	services: catalogue,
}: {
	readonly text: string;
	readonly services: Iterable<ServiceInfo>;
}): LabCheck {
	const services = [...catalogue];
	const { text } = detachFiles(labText);
	const outline = readOutline(text);
	const variants = mapsAt(outline?.data ?? null, ["variants"]).slice(0, entriesMax.variants);
	const problems: LabProblem[] = [];
	const report = (findings: readonly Finding[], variant: string): void => {
		// Variants inherit the problems of the base lab, sometimes with other numbers in the message.
		const isNew = ({ from, severity }: Finding): boolean =>
			!problems.some((known) => known.from === from && known.severity === severity);
		problems.push(...findings.filter(isNew).map((finding) => ({ ...finding, variant })));
	};
	let basePlan: Plan | undefined;
	const variantPlans: Plan[] = [];
	for (const variant of [undefined, ...variants.filter(({ value }) => typeof value.id === "string")]) {
		const id = asText(variant?.value.id);
		let findings: readonly Finding[];
		try {
			const { plan, locatedWarnings } = compileLab({
				text: labText,
				fileName: "",
				services,
				isSaved: false,
				overrides: { variant: id },
			});
			if (variant === undefined) basePlan = plan;
			else variantPlans.push(plan);
			const traps =
				outline === undefined
					? []
					: findTraps({ outline, plan, variant, services }).map((trap) => locateTrap(text, outline, trap));
			findings = [...locatedWarnings.map((warning) => toFinding("warning", warning)), ...traps];
		} catch (error) {
			if (!(error instanceof LabProblemsError)) throw error;
			findings = error.problems.map((problem) => toFinding("error", problem));
		}
		report(findings, id);
	}
	if (basePlan !== undefined && ["freePlay", "card"].some((key) => rawAt(outline?.data, [key]) !== undefined))
		report(findFreePlayProblems(labText, services), "");
	// A variant that does not compile may be the one that uses a service.
	if (outline !== undefined && basePlan !== undefined && variantPlans.length === variants.length) {
		const unused = findUnusedServices({ outline, plan: basePlan, variantPlans, services });
		report(
			unused.map((trap) => locateTrap(text, outline, trap)),
			"",
		);
	}
	const rank = ({ severity }: LabProblem): number => (severity === "error" ? 0 : 1);
	return { problems: problems.sort((a, b) => rank(a) - rank(b) || a.from - b.from), plan: basePlan };
}
