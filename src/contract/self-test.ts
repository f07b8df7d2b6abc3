/** The part of the self-test that the window performs, one step for each `selfTest` push. Pure. */
import { emptyObject, type Infer, text, z } from "../shared/encoding/schema.ts";

export const windowTestSteps = ["window", "lab", "run", "crash", "save", "verify", "python"] as const;
export type WindowTestStep = (typeof windowTestSteps)[number];

export const reasonCharsMax = 4_096;

const stepOutcome = z.discriminatedUnion("kind", [
	z.strictObject({ kind: z.literal("passed") }),
	z.strictObject({ kind: z.enum(["failed", "skipped"]), reason: text(reasonCharsMax) }),
]);
export type StepOutcome = Infer<typeof stepOutcome>;

export const selfTestCalls = {
	/** Answers a `selfTest` push. Ignored outside a self-test. */
	"selfTest.report": { request: z.strictObject({ outcome: stepOutcome }), reply: emptyObject },
} as const;
