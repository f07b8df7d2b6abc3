/** The files of a design task: those that `quorate exercise` writes, and the design that `quorate test` reads. */
import { testSpec } from "../../../application/batch/test-spec.ts";
import { lessonLimits } from "../../../application/lesson/lesson.ts";
import {
	costOf,
	type DesignPart,
	type DesignTask,
	formatLab,
	partTemplate,
	readTask,
	startingDesign,
} from "../../../shared/design/task.ts";
import { asMap, type PlainMap } from "../../../shared/encoding/plain-value.ts";
import { detachFiles, type SourceFiles } from "../../../shared/program/attached-files.ts";
import type { SearchSpec } from "../../../shared/search/search-spec.ts";
import { prepareSearch, type SearchSetup } from "../../batch/search-setup.ts";
import { readTextFile } from "../../files/text-file.ts";
import { buildDesignLab } from "../../run/design-lab.ts";
import type { Exercise } from "../../run/lesson-exercise.ts";

const yamlBlock = (data: PlainMap): string => `\`\`\`yaml\n${formatLab(data)}\`\`\``;
const bullets = (items: readonly string[]): string => items.map((item) => `- ${item}`).join("\n");
const codeList = (names: readonly string[]): string => names.map((name) => `\`${name}\``).join(", ");

function describePart(task: DesignTask, part: DesignPart): readonly string[] {
	const { id, title, help = "", max } = part;
	const [region] = task.rules.regions ?? [];
	const limit = max === undefined ? "" : ` You can have at most ${max}.`;
	return [
		`### ${title} (\`${id}\`)`,
		`${help} Each costs ${costOf(part)}.${limit}`.trim(),
		yamlBlock({ nodes: [{ name: `${id}-1`, ...(region !== undefined && { region }), ...partTemplate(task, id) }] }),
	];
}

/** Markdown paragraphs with what the editor shows beside a design. */
function describeRules(task: DesignTask): readonly string[] {
	const { budget, given, parts, faults, regions = [], settings = [] } = task.rules;
	const { links } = asMap(task.data.design);
	return [
		"## What must hold",
		bullets(task.sections.checks.entries.map(({ value }) => value.shows)),
		"## The faults to survive",
		bullets(faults.map(({ shows }) => shows)),
		"## What you may change",
		bullets([
			`Add, rename and remove machines of the kinds below. Together they may cost ${budget}.`,
			`These nodes are given, cost nothing and never fail: ${codeList(given)}.`,
			...(regions.length === 0 ? [] : [`Each machine needs one of these regions: ${codeList(regions)}.`]),
			...(settings.length === 0 ? [] : [`You may change these settings of services: ${codeList(settings)}.`]),
		]),
		...(links === undefined
			? []
			: ["You may add these links. Write your machines' names in place of their kinds.", yamlBlock({ links })]),
		...parts.flatMap((part) => describePart(task, part)),
	];
}

/** The starting lab with the programs that it runs, and the task as a README. */
export function designFiles({ lab, file, title, description }: Exercise): SourceFiles {
	const paragraphs = [`# ${title}`, description, ...describeRules(readTask(lab.text))];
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
	const design = readTextFile(fileName, { fileName, bytesMax: designBytesMax });
	return prepareSearch(buildDesignLab({ task: lab, design, fileName }), testSpec({}, overrides));
}
