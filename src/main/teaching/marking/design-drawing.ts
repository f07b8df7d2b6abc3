/** Draws a marked design. The drawing derives from the displayed text, so it shows no name in anonymous marking. */

import { planSvg, type TopologySvgInput } from "../../../drawing/topology/topology-svg.ts";
import { compile, embeddedLab } from "../../../engine/run/lab-text.ts";
import { registry } from "../../../os/registry.ts";
import { designFileName, withTaskPrograms } from "../../../shared/design/task.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { AssignmentKey } from "../../../teaching/assignment/assignment.ts";
import { qualifiedQuestionId } from "../../../teaching/assignment/questions.ts";
import { labTextOf, programBlocksOf } from "../../../teaching/lesson/exercise.ts";
import { placeholder } from "../../../teaching/marking/name-redaction.ts";

export type TaskSource = Pick<AssignmentKey, "parts" | "firstTestSeed"> & Partial<Pick<AssignmentKey, "assignment">>;

interface MarkedDesign {
	readonly key: TaskSource;
	/** `lesson/question` */
	readonly question: string;
	readonly design: string;
}

export function findTask({ parts }: TaskSource, question: string): string | undefined {
	for (const lesson of parts.flatMap(({ cases }) => cases)) {
		const block = programBlocksOf(lesson.steps).find(({ id }) => qualifiedQuestionId(lesson.id, id) === question);
		if (block !== undefined) return labTextOf(lesson, block);
	}
	return undefined;
}

/** @returns null if the text does not compile, as when hiding names has given two nodes the same one */
export function drawDesign(
	{ key, question, design }: MarkedDesign,
	options: Pick<TopologySvgInput, "palette" | "isInline" | "id">,
): string | null {
	const task = findTask(key, question);
	if (task === undefined) return null;
	// Names of nodes are in lower case.
	const lab = design.replaceAll(placeholder, placeholder.toLowerCase());
	try {
		const { plan } = compile(embeddedLab(designFileName, withTaskPrograms({ task, lab })), registry, {});
		return planSvg(plan, { ...options, title: "Drawing of the design" });
	} catch (error) {
		if (error instanceof QuorateError && error.code === "lab-invalid") return null;
		throw error;
	}
}
