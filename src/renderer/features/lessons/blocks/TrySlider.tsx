/** The slider of a `try` block. Each release is one trial, as if its value had been typed. */
import type { ReactElement } from "react";
import { findOpenBlock } from "../../../../teaching/lesson/progress/progress.ts";
import { inflectNoun } from "../../../../teaching/lesson/text/noun-after-number.ts";
import { formatNumberWithUnit, readTypedNumber } from "../../../../teaching/lesson/text/typed-number.ts";
import { strings } from "../../../strings.ts";
import { Slider } from "../../run/panels/slider/Slider.tsx";
import { useLesson, useLessonState } from "../context.ts";
import { currentInput } from "../state/lesson-state.ts";
import { useTryScales } from "../use-try-scales.ts";
import type { BlockProps } from "./block-props.ts";
import { tryStops } from "./try-stops.ts";
import "./try-slider.css";

export function TrySlider({ block, progress }: BlockProps<"try">): ReactElement | null {
	const lesson = useLesson();
	const limits = useTryScales(block)?.limits;
	const tried = progress.trials.map(({ value }) => value);
	const typed = readTypedNumber(
		useLessonState((state) => currentInput(state, progress).text),
		block.unit,
	);
	const isLoading = limits === undefined;
	const stops = limits == null ? [] : tryStops(block, limits, tried);
	if (stops.length === 0 && !isLoading) return null;
	const [first = 0, last = 0] = [stops[0], stops.at(-1)];
	// Before the first trial, the thumb rests left of the range, so that the least value can be chosen too.
	const restingValue = first - 1;
	const isOnScale = "value" in typed && typed.value >= first && typed.value <= last;
	const value = isOnScale ? typed.value : (tried.at(-1) ?? restingValue);
	const runTrial = async (chosen: number): Promise<boolean> => {
		if (chosen === restingValue) return false;
		// The previous trial may still be playing, and may solve the task.
		if (lesson.state.activity === "running") lesson.player.skip();
		await lesson.settled;
		const open = findOpenBlock(lesson.state.step);
		if (open?.key !== progress.key) return false;
		void lesson.edit(open, { text: String(chosen) });
		await lesson.performMainAction();
		return true;
	};
	const format = (stop: number): string =>
		stop === restingValue
			? strings.lesson.noTrial
			: formatNumberWithUnit({ value: stop, unit: inflectNoun(String(stop), block.unit, lesson.state.lesson) });
	return (
		<div className={isLoading ? "try-slider is-loading" : "try-slider"}>
			<Slider
				label={strings.lesson.dragToTry}
				value={value}
				scale={{ kind: "steps", values: [value, ...stops] }}
				format={format}
				onCommit={runTrial}
			/>
		</div>
	);
}
