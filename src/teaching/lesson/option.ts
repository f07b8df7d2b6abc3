/** Schema of one answer of a multiple-choice question, in a step or in a walkthrough. Pure. */
import { text, z } from "../../shared/encoding/schema.ts";

export const optionLimits = { options: 12, textChars: 8_192 } as const;

export const option = z.strictObject({
	text: text(optionLimits.textChars),
	isRight: z.boolean(),
	/** Shown after the option is chosen. */
	feedback: text(optionLimits.textChars),
});
