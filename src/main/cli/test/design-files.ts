/** The files of a design task: those that `quorate exercise` writes, and the design that `quorate test` reads. */

import { buildDesignLab } from "../../../engine/design-test/design-lab.ts";
import { prepareSearch, type SearchSetup } from "../../../engine/search/search-setup.ts";
import { serviceTables } from "../../../os/registry.ts";
import { testSpec } from "../../../shared/batch/test-spec.ts";
import { describeDesignRules } from "../../../shared/design/rules-text.ts";
import { readTask, startingDesign } from "../../../shared/design/task.ts";
import { detachFiles, type SourceFiles } from "../../../shared/program/attached-files.ts";
import type { SearchSpec } from "../../../shared/search/search-spec.ts";
import { lessonLimits } from "../../../teaching/lesson/lesson.ts";
import { readTextFile } from "../../files/text-file.ts";
import { engineContext } from "../../run/engine-context.ts";
import type { Exercise } from "../../teaching/lesson-catalog/lesson-exercise.ts";

/** The starting lab with the programs that it runs, and the task as a README. */
export function designFiles({ lab, file, title, description }: Exercise): SourceFiles {
	const paragraphs = [`# ${title}`, description, ...describeDesignRules(readTask(lab.text))];
	return new Map([
		[file, startingDesign(lab.text, { includesChecks: true })],
		["README.md", `${paragraphs.join("\n\n")}\n`],
		...detachFiles(lab.text).files,
	]);
}

/** Enough for the longest design that a hand-in can hold, in any encoding. */
const designBytesMax = 4 * lessonLimits.codeChars;

/** @throws QuorateError `lab-not-found`, or `lab-invalid` if the design is refused */
export function prepareDesignTest({ lab }: Exercise, fileName: string, overrides: Partial<SearchSpec>): SearchSetup {
	const design = readTextFile(fileName, { fileName, bytesMax: designBytesMax, expected: "design" });
	return prepareSearch(
		engineContext,
		buildDesignLab(serviceTables, { task: lab, design, fileName }),
		testSpec({}, overrides),
	);
}
