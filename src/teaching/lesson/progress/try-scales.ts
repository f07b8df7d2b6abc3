/** The scales of a `try` block's slider and plot, which come from its lab without a run. Pure. */
import { type Infer, text, z } from "../../../shared/encoding/schema.ts";
import { type BlockOf, labSetup, lessonLimits } from "../lesson.ts";
import { parameterLimits } from "./parameter-value.ts";
import { initialRunPoint, type LessonCase } from "./progress.ts";

export const scalesRequest = z.strictObject({
	setup: z.strictObject({ ...labSetup, labText: text(lessonLimits.labChars).optional() }),
	parameter: text(4_096),
	condition: text(4_096),
	/** The value that the block shows for each trial. */
	expression: text(4_096).nullable(),
});
export type ScalesRequest = Infer<typeof scalesRequest>;

export const tryScales = z.strictObject({
	/** Null unless the parameter is numeric. */
	limits: parameterLimits.nullable(),
	/** The number with which the condition compares the expression; null if it does not. */
	goal: z.strictObject({ value: z.number(), unit: z.enum(["count", "ratio", "us", "perSecond", "number"]) }).nullable(),
});
export type TryScales = Infer<typeof tryScales>;

/** Undefined unless `shows` is one value with a label, as in `response time: {mean of visit}`. */
export function labelledValueOf({ shows }: BlockOf<"try">): { label: string; expression: string } | undefined {
	const [, label, expression] = /^([^{}:]+): \{([^{}]+)\}$/.exec(shows) ?? [];
	return label === undefined || expression === undefined ? undefined : { label, expression };
}

export function requestScales(lessonCase: LessonCase, block: BlockOf<"try">): ScalesRequest {
	const { parameter, condition } = block;
	const { setup } = initialRunPoint(lessonCase, block);
	return { setup, parameter, condition, expression: labelledValueOf(block)?.expression ?? null };
}
