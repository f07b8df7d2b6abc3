/** The slider of a `try` block. Each release is one trial, as if its value had been typed. */
import { type ReactElement, useEffect, useState } from "react";
import type { BlockOf } from "../../../../application/lesson/lesson.ts";
import type { ParameterLimits } from "../../../../application/lesson/progress/parameter-value.ts";
import { findOpenBlock } from "../../../../application/lesson/progress/progress.ts";
import { limitsQuery } from "../../../../application/lesson/progress/tasks.ts";
import { inflectNoun } from "../../../../application/lesson/text/noun-after-number.ts";
import { formatNumberWithUnit } from "../../../../application/lesson/text/typed-number.ts";
import { useApp } from "../../../parts/context.ts";
import { strings } from "../../../strings.ts";
import { Slider } from "../../run/panels/slider/Slider.tsx";
import { useLesson } from "../context.ts";
import type { BlockProps } from "./block-props.ts";
import { tryStops } from "./try-stops.ts";
import "./try-slider.css";

/** Undefined while they are being read, and for a parameter without a range. */
function useLimits(block: BlockOf<"try">): ParameterLimits | undefined {
	const app = useApp();
	const lesson = useLesson();
	const [limits, setLimits] = useState<ParameterLimits>();
	useEffect(() => {
		let isCurrent = true;
		const reply = app.client.call("lessons.simulate", { query: limitsQuery(lesson.state, block), watch: [] });
		void app.attempt(reply).then((result) => isCurrent && setLimits(result?.limits));
		return () => {
			isCurrent = false;
		};
	}, [app, lesson, block]);
	return limits;
}

export function TrySlider({ block, progress }: BlockProps<"try">): ReactElement | null {
	const lesson = useLesson();
	const limits = useLimits(block);
	const tried = progress.trials.map(({ value }) => value);
	const stops = limits === undefined ? [] : tryStops(block, limits, tried);
	if (stops[0] === undefined) return null;
	// Before the first trial, the thumb rests left of the range, so that the least value can be chosen too.
	const restingValue = stops[0] - 1;
	const value = tried.at(-1) ?? restingValue;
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
		<div className="try-slider">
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
