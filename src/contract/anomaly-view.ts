/** Schema of the anomaly in a check result, for the window and for results that are read from a session. Pure. */
import { type AnomalyPlace, dependencyKinds, transactionOutcomes } from "../shared/check/anomaly.ts";
import { anomalyLimits, evidencePlaces, isGap } from "../shared/check/anomaly-excerpt.ts";
import { count, index, list, text, timeUs, z } from "../shared/encoding/schema.ts";

const { itemsMax, elementsMax, textCharsMax } = anomalyLimits;
/** Both ends of every edge and every mark could be in one transaction. */
const operationsMax = 3 * itemsMax;
const withGaps = (lengthMax: number): number => 2 * lengthMax + 1;

const anyText = text(textCharsMax);
const scalar = z.union([z.number(), anyText]);
const gap = z.strictObject({ omittedCount: count });
const place = z.strictObject({ transaction: index, operation: index.nullable() });

const operationView = z.strictObject({
	kind: z.enum(["read", "write", "append"]),
	key: scalar,
	value: z.union([scalar, z.null(), list(z.union([scalar, gap]), withGaps(elementsMax))]).exactOptional(),
});

const transactionView = z.strictObject({
	name: anyText,
	client: anyText,
	server: anyText,
	calledUs: timeUs,
	answeredUs: timeUs.nullable(),
	outcome: z.enum(transactionOutcomes),
	operations: list(z.union([operationView, gap]), withGaps(operationsMax)),
});

const edgeView = z.strictObject({
	kind: z.enum(dependencyKinds),
	key: scalar.nullable(),
	from: place,
	to: place,
	sentence: anyText,
});

export const anomalyView = z
	.strictObject({
		name: anyText,
		title: anyText,
		transactions: list(transactionView, itemsMax).min(1),
		edges: list(edgeView, itemsMax),
		marked: list(place, itemsMax),
		conclusion: anyText,
	})
	.refine((anomaly) => {
		const exists = ({ transaction, operation }: AnomalyPlace): boolean => {
			const operations = anomaly.transactions[transaction]?.operations;
			if (operations === undefined || operation === null) return operations !== undefined;
			const item = operations[operation];
			return item !== undefined && !isGap(item);
		};
		return evidencePlaces(anomaly).every(exists);
	}, "refers to an operation that it does not have")
	.refine(
		({ edges }) => edges.every(({ from, to }) => from.transaction !== to.transaction),
		"has an edge within one transaction",
	);
