/**
 * Schema of a `history` question: a few reads and writes, which the student puts in an order that a consistency model
 * allows. The block stores no answer, because orders.ts derives it. Pure.
 */
import { type Infer, list, text, z } from "../../../shared/encoding/schema.ts";
import { optionLimits } from "../option.ts";

/**
 * Ten operations of four clients interleave in at most 25,200 ways. A bar of `durationMin` has room for its label, and
 * for a moment of every operation (see placement.ts).
 */
export const historyLimits = { operations: 10, clients: 4, timeMax: 16, durationMin: 2 } as const;

/** From the strongest to the weakest; each implies the next. */
export const consistencyModels = ["linearizable", "sequential", "causal"] as const;
export type ConsistencyModel = (typeof consistencyModels)[number];

export const initialValue = 0;

const operation = z.strictObject({
	client: z.string().regex(/^\p{L}[\p{L}\p{N}-]{0,9}$/u),
	kind: z.enum(["read", "write"]),
	variable: z.string().regex(/^[a-z]$/),
	value: z.int().min(0).max(99),
	/** In the author's own unit of time. */
	start: z.int().min(0),
	end: z.int().min(0),
});
export type Operation = Infer<typeof operation>;

export const describeOperation = ({ client, kind, variable, value }: Operation): string =>
	`${client} ${kind}s ${variable} = ${value}`;

/** As a lesson file has it. */
export const formatOperation = (each: Operation): string =>
	`${describeOperation(each)} from ${each.start} to ${each.end}`;

export function parseOperation(line: string): Operation | undefined {
	const [, client, kind, variable, value, start, end] =
		/^(\S+)\s+(read|write)s\s+(\w+)\s*=\s*(\d+)\s+from\s+(\d+)\s+to\s+(\d+)\.?$/.exec(line) ?? [];
	const numbers = { value: Number(value), start: Number(start), end: Number(end) };
	return operation.safeParse({ client, kind, variable, ...numbers }).data;
}

export const clientsOf = (operations: readonly Operation[]): readonly string[] => [
	...new Set(operations.map(({ client }) => client)),
];

/** Why the operation cannot be added to the ones listed before it. */
export function findOperationProblem(added: Operation, listed: readonly Operation[]): string | undefined {
	const { operations, clients, timeMax, durationMin } = historyLimits;
	const { client, kind, variable, value, start, end } = added;
	if (listed.length >= operations) return `expected at most ${operations} operations`;
	if (clientsOf([...listed, added]).length > clients) return `expected at most ${clients} clients`;
	if (end > timeMax) return `expected times from 0 to ${timeMax}`;
	if (end - start < durationMin) return `expected an end that is at least ${durationMin} after the start`;
	const overlapping = listed.find((other) => other.client === client && other.start < end && start < other.end);
	if (overlapping !== undefined)
		return `a client does one thing at a time, but this overlaps "${formatOperation(overlapping)}"`;
	if (kind === "read") return undefined;
	// Causality needs to know which write a read has seen.
	if (value === initialValue) return `${variable} starts as ${initialValue}, so write another value`;
	const isRepeated = listed.some(
		(other) => other.kind === kind && other.variable === variable && other.value === value,
	);
	return isRepeated ? `${variable} = ${value} is written twice; give each write its own value` : undefined;
}

const isValidHistory = (operations: readonly Operation[]): boolean =>
	operations.every((each, index) => findOperationProblem(each, operations.slice(0, index)) === undefined);

export const historyBlock = z.strictObject({
	kind: z.literal("history"),
	id: z.string().regex(/^[a-z][a-z0-9-]{0,62}$/),
	text: text(optionLimits.textChars),
	model: z.enum(consistencyModels),
	/** Only for the causal model: the client whose order is asked for. */
	client: operation.shape.client.optional(),
	operations: list(operation, historyLimits.operations).min(2).refine(isValidHistory, "expected a valid history"),
	feedback: text(optionLimits.textChars),
});

/** The fields that decide which orders are right. */
export type HistoryProblem = Pick<Infer<typeof historyBlock>, "model" | "client" | "operations">;
