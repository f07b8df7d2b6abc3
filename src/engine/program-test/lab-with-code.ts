/** The lab in which a student's program or design is tested. */

import type { ProgramBlock } from "../../teaching/lesson/exercise.ts";
import { isDesign, labTextOf, labTextWithCode } from "../../teaching/lesson/exercise.ts";
import type { Lesson } from "../../teaching/lesson/lesson.ts";
import type { ServiceTables } from "../context.ts";
import { buildDesignLab } from "../design-test/design-lab.ts";
import type { LabText } from "../run/lab-text.ts";
import { embeddedLab } from "../run/lab-text.ts";

/**
 * The lab of a `program` block, with `code` in place of the starter code.
 * @throws QuorateError `lab-invalid` for a refused design
 */
export function labWithCode(
	services: ServiceTables,
	lesson: Pick<Lesson, "labs">,
	block: ProgramBlock,
	code: string,
): LabText {
	if (isDesign(block))
		return buildDesignLab(services, { task: embeddedLab(block.lab, labTextOf(lesson, block)), design: code });
	return embeddedLab(block.lab, labTextWithCode(lesson, block, code));
}
