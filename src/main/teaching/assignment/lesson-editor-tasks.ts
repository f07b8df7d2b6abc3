/** The lesson editor's tasks for a `WorkPool` thread: parsing a document, checking it, and writing examples for it. */

import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import { walkLesson } from "../../../engine/lesson/lesson-walk.ts";
import { surveyTries } from "../../../engine/lesson/try-survey.ts";
import { checkExercises } from "../../../engine/program-test/program-tests.ts";
import { freeName } from "../../../lab-editor/edits/free-name.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { LabProblemsError } from "../../../shared/lab/problems.ts";
import { decodeText } from "../../../shared/text/text-decoding.ts";
import { headSchema } from "../../../teaching/lesson/parsing/directives.ts";
import type { LessonSource } from "../../../teaching/lesson/parsing/lesson-source.ts";
import { LessonProblemsError, rangeOf, readLessonSource } from "../../../teaching/lesson/parsing/lesson-source.ts";
import { readNumberRows, substituteNumbers } from "../../../teaching/lesson/parsing/numbers.ts";
import type { ParsedLesson } from "../../../teaching/lesson/parsing/parse-lesson.ts";
import { isPicturePath } from "../../../teaching/lesson/pictures/picture-paths.ts";
import { parametersWithValue } from "../../../teaching/lesson/progress/parameter-value.ts";
import { defaultLessonSeed } from "../../../teaching/lesson/progress/simulation.ts";
import {
	type LessonDocument,
	type LessonOutline,
	type LessonProblem,
	lessonFileName,
	mergeFiles,
	type SiblingFile,
} from "../../../teaching/lesson-editor/lesson-document.ts";
import { findStepBoundary, placeExample } from "../../../teaching/lesson-editor/placement.ts";
import { withStandInSolutions } from "../../../teaching/lesson-editor/solutions.ts";
import { engineContext } from "../../run/engine-context.ts";
import { type TaskDeclarations, withFiles, withoutFiles } from "../../threads/task-needs.ts";
import {
	createPlanCache,
	type LessonText,
	lessonLabOf,
	parseWithLabs,
	withLibraryLabs,
} from "../lesson-catalog/lesson-catalog.ts";
import {
	copyLesson,
	isTrueAtPause,
	readDocument,
	readDocumentFile,
	unpackLabFiles,
} from "../lesson-catalog/lesson-documents.ts";
import { attachPickedPrograms } from "../lesson-catalog/lesson-lab-files.ts";

interface EditedLesson {
	readonly document: LessonDocument;
	readonly library: string;
}

const planOf = createPlanCache();
/** As in `quorate lessons`. */
const checkedSeeds = [defaultLessonSeed, 1, 2];
/** An exercise needs a lab with a judge or a budget, so its example brings one along. */
const exampleExercises = { program: "exercise-load-balancer", design: "design-shop" } as const;

function toLessonText({ document: { text, files }, library }: EditedLesson): LessonText {
	const pictures = files.filter(({ name }) => isPicturePath(name));
	const sources = files
		.filter((file) => !pictures.includes(file))
		.map(({ name, bytes }) => [name, decodeText(bytes, name)]);
	const labFiles = attachPickedPrograms(Object.fromEntries(sources), text);
	const pictureFiles = Object.fromEntries(pictures.map(({ name, bytes }) => [name, bytes]));
	return withLibraryLabs(
		{ text, fileName: lessonFileName, id: "preview", language: "en", labFiles, pictureFiles },
		library,
	);
}

function parse(file: LessonText): ParsedLesson & LessonOutline & { readonly source: LessonSource } {
	const parsed = parseWithLabs(file, planOf);
	const source = readLessonSource(substituteNumbers(file.text, readNumberRows(file.text)[0]), lessonFileName);
	const headings = source.body.filter(({ type }) => type === "heading");
	return {
		...parsed,
		source,
		headingLines: headings.map((node) => source.text.slice(0, rangeOf(node).at).split("\n").length),
	};
}

function checkDocument(edited: EditedLesson): CallReply<"lessonEditor.check"> {
	try {
		const { lesson, lines, headingLines, warnings } = parse(toLessonText(edited));
		const problems = warnings.map(({ line, message }): LessonProblem => ({ severity: "warning", line, message }));
		return { problems, outline: { lesson, lines, headingLines } };
	} catch (error) {
		if (!(error instanceof QuorateError) || error.code === "internal") throw error;
		const hasLines = error instanceof LessonProblemsError || error instanceof LabProblemsError;
		const errors = hasLines ? error.problems : [{ line: 1, message: error.message }];
		const document = { ...edited.document, text: withStandInSolutions(edited.document.text) };
		return {
			problems: errors.map(({ line, message }) => ({ severity: "error", line, message })),
			outline: document.text === edited.document.text ? null : checkDocument({ ...edited, document }).outline,
		};
	}
}

const parseDocument = (edited: EditedLesson): ParsedLesson => parseWithLabs(toLessonText(edited), planOf);

/** Each line reports only the first seed that contradicts it. */
function testLesson(parsed: ParsedLesson): readonly LessonProblem[] {
	const findings = [...checkExercises(engineContext, parsed)];
	for (const seed of checkedSeeds) {
		const added = walkLesson(engineContext, parsed, { seed, planOf }).filter(
			({ line }) => !findings.some((known) => known.line === line),
		);
		findings.push(...added.map(({ line, message }) => ({ line, message: `${message} (seed ${seed})` })));
	}
	const surveys = surveyTries(engineContext, parsed, { planOf, labOf: lessonLabOf });
	return [
		...findings.map((finding): LessonProblem => ({ ...finding, severity: "error" })),
		...surveys.flatMap(({ line, summary, warnings }): readonly LessonProblem[] => [
			...warnings.map((message): LessonProblem => ({ severity: "warning", line, message })),
			{ severity: "info", line, message: summary },
		]),
	];
}

function writeInsertion({
	kind,
	line,
	...edited
}: EditedLesson & CallRequest<"lessonEditor.example">): CallReply<"lessonEditor.example"> {
	const file = toLessonText(edited);
	const outline = parse({ ...file, text: withStandInSolutions(file.text) });
	const blocks = outline.lesson.steps.flatMap((step) => step.blocks);
	const id = freeName(kind, (name) => blocks.some((block) => "id" in block && block.id === name));
	if (kind === "program" || kind === "design") {
		const { text, files } = copyLesson(exampleExercises[kind], edited.library);
		const lab = `${exampleExercises[kind]}.yaml`;
		return {
			beforeLine: findStepBoundary(outline, line),
			text: text
				.slice(text.indexOf("\n## "))
				.trim()
				.replace(/\{#[\w-]+/, `{#${id} lab=${lab}`),
			files: files.map(({ name, bytes }) => ({ name: name === "lab.yaml" ? lab : name, bytes })),
		};
	}
	const { lab: headLab, variant = null, parameters = {} } = headSchema.parse(outline.source.head.data);
	const lab = headLab ?? blocks.find((block) => "lab" in block)?.lab.replace(/-(ya?ml)$/, ".$1");
	if (lab === undefined) throw new QuorateError("usage", "Name a lab in the head first, such as lab: front-door");
	const labName = lab.replace(/^\.\//, "");
	const insertion = placeExample(kind, {
		outline,
		line,
		id,
		isTrueAtPause,
		labAttribute: headLab === undefined ? ` lab=${lab}` : "",
		plan: planOf({
			lab: labName.replace(".", "-"),
			labText: file.labFiles?.[labName],
			variant,
			parameters,
			commands: [],
		}),
		planOf: (run) =>
			planOf({
				...run,
				labText: outline.lesson.labs?.[run.lab],
				parameters: run.kind === "try" ? parametersWithValue(run, Number(run.solution)) : run.parameters,
			}),
	});
	return { ...insertion, files: [] };
}

/** A program that was added without its folder is also saved where its lab expects it. @throws QuorateError `lab-invalid` */
function prepareSave(edited: EditedLesson): { readonly title: string; readonly files: readonly SiblingFile[] } {
	const file = toLessonText(edited);
	return { title: parse(file).lesson.title, files: mergeFiles(unpackLabFiles(file.labFiles), edited.document.files) };
}

export const lessonEditorTasks = {
	readDocument,
	readDocumentFile,
	checkDocument,
	parseDocument,
	testLesson,
	writeInsertion,
	prepareSave,
} as const;

export const lessonEditorTaskNeeds: TaskDeclarations<typeof lessonEditorTasks> = {
	readDocument: withFiles,
	readDocumentFile: withFiles,
	checkDocument: withFiles,
	parseDocument: withFiles,
	testLesson: withoutFiles,
	writeInsertion: withFiles,
	prepareSave: withFiles,
};
