/** A question about a history of reads and writes, which the student orders as a consistency model allows. Pure. */

import {
	clientsOf,
	findOperationProblem,
	formatOperation,
	type Operation,
	parseOperation,
} from "../consistency/history-block.ts";
import { findStrongestModel, orderedOperations } from "../consistency/orders.ts";
import {
	describeAnswer,
	describeProblem,
	describeSolution,
	describeTask,
	isCompleteAnswer,
	isRightAnswer,
	noOrderWord,
} from "../consistency/placement.ts";
import type { BlockOf } from "../lesson.ts";
import type { ContainerParts } from "../parsing/blocks/container-parts.ts";
import type { DirectiveReader } from "../parsing/blocks/directive-reader.ts";
import type { QuestionKind } from "./question-kind.ts";

const syntaxProblem =
	'expected an operation such as "Ann writes x = 1 from 0 to 3" or "Bob reads x = 0 from 2 to 5", with a name of up to 10 characters, one small letter as the variable, and a value up to 99';

const verdictTexts = {
	linearizable: "linearizable",
	sequential: "sequentially consistent, but not linearizable",
	causal: "causally consistent, but not sequentially consistent",
	none: "not even causally consistent",
} as const;

/** Reports only the first mistake, because later lines are checked against the earlier ones. */
function readOperations(reader: DirectiveReader, { items }: ContainerParts): readonly Operation[] | undefined {
	const operations: Operation[] = [];
	for (const { text, at } of items) {
		const operation = parseOperation(text);
		const problem = operation && findOperationProblem(operation, operations);
		if (operation === undefined || problem !== undefined) {
			reader.source.report(at, problem ?? syntaxProblem);
			return undefined;
		}
		operations.push(operation);
	}
	if (operations.length >= 2) return operations;
	reader.report("expected a list of at least two operations, such as - Ann writes x = 1 from 0 to 3");
	return undefined;
}

/** Checks the stated verdict by exhaustive search. */
function readHistory(reader: DirectiveReader): BlockOf<"history"> | undefined {
	const parts = reader.readQuestion();
	const attributes = reader.readAttributes("history");
	const operations = readOperations(reader, parts);
	if (attributes === undefined || operations === undefined) return undefined;
	const { id, model, client, verdict } = attributes;
	const strongest = findStrongestModel(operations) ?? "none";
	if (strongest !== verdict)
		reader.reportAttribute("verdict", `this history is ${verdictTexts[strongest]}, so expected verdict=${strongest}`);
	const problem = { model, operations, ...(client !== undefined && { client }) };
	const clients = clientsOf(operations);
	if (model !== "causal" && client !== undefined)
		reader.reportAttribute("client", "all clients share one order in this model; only model=causal has a client");
	else if (model === "causal" && !clients.includes(client ?? ""))
		reader.reportAttribute("client", `expected the client whose order is asked for: client=${clients.join(" or ")}`);
	else if (orderedOperations(problem).length < 2)
		reader.reportAttribute("client", `the order of ${client} would have only one operation`);
	return { kind: "history", id, text: parts.text, ...problem, feedback: parts.quote };
}

export const historyKind: QuestionKind<BlockOf<"history">> = {
	label: "History",

	read: readHistory,
	texts: ({ text, feedback }) => ({ before: [text, feedback] }),
	requiredTexts: ({ text, feedback }) => [text, feedback],
	options: ({ operations }) => operations.map(formatOperation),
	arrangesOptions: true,
	replacesDrawing: true,
	withoutAnswer: (block) => ({ ...block, feedback: "" }),

	canSubmit: isCompleteAnswer,
	isRight: isRightAnswer,

	answerForm: "plain",
	solutionForm: "plain",
	describeProblem,
	describeAnswer,
	describeSolution,
	sheet: {
		describeRules: (block) => `${describeTask(block)} Answer "${noOrderWord}" if no such order exists.`,
		word: noOrderWord,
		expected: `each operation of the order once, or ${noOrderWord}`,
	},
	key: "The right orders follow from the history, so they cannot change",
};
