/** UI strings for the plot of a student's trials. */
import { capitalise } from "../../../../shared/check/check-sentence.ts";

export const trialChartStrings = {
	title: (yLabel: string, xLabel: string) => `${capitalise(yLabel)} against ${xLabel}`,
} as const;
