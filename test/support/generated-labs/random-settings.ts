/** Random values for the fields of the editor's forms. Numbers stay near their defaults, so that most labs still work. */

import type { Choices } from "../../../src/engine/faults/choices.ts";
import type { LabEdit, Outline } from "../../../src/lab-editor/model.ts";
import type { PlainValue } from "../../../src/shared/codec.ts";
import type { Setting } from "../../../src/shared/lab/settings.ts";
import { parseDurationUs } from "../../../src/shared/units.ts";
import { catalogue } from "../../teaching/lab-editor/editing.ts";

const factors = [0.1, 0.25, 0.5, 2, 4];
/** Durations shrink little, because a tenth of a period makes ten times the events. */
const durationFactors = [0.25, 0.5, 2, 4, 10, 30];

const clamp = (value: number, { from, to }: { readonly from: number; readonly to: number }): number =>
	Math.min(to, Math.max(from, value));

/** @returns undefined for a setting that names nodes or holds a text */
function randomValue({ type, default: usual }: Setting, choices: Choices): PlainValue | undefined {
	switch (type.kind) {
		case "choice":
			return choices.pick(type.choices);
		case "duration": {
			const usualUs = (typeof usual === "string" ? parseDurationUs(usual) : 0) || 200_000;
			return `${Math.ceil(usualUs * choices.pick(durationFactors))}us`;
		}
		case "integer":
			return clamp(Math.round((Number(usual) || 2) * choices.pick(factors)), type);
		case "number":
			return clamp(Number(((Number(usual) || 0.2) * choices.pick(factors)).toPrecision(3)), type);
		default:
			return undefined;
	}
}

/** Changes about one number and half of the choices of two in three services. */
export function randomSettings({ entries }: Outline, choices: Choices): readonly LabEdit[] {
	return entries
		.flatMap(({ services }) => services)
		.filter(() => !choices.oneIn(3))
		.flatMap(({ service, path }) => {
			const settings = catalogue.find(({ name }) => name === service)?.settings ?? [];
			const numberOdds = Math.ceil(settings.length / 2) + 1;
			return settings
				.filter(({ type }) => choices.oneIn(type.kind === "choice" ? 2 : numberOdds))
				.flatMap((setting): readonly LabEdit[] => {
					const value = randomValue(setting, choices);
					return value === undefined ? [] : [{ kind: "set", path: [...path, "config", setting.key], value }];
				});
		});
}

const linkChanges = [
	["latency", "40ms"],
	["latency", "150ms"],
	["jitter", "uniform 5ms"],
	["loss", 0.05],
	["duplicate", 0.05],
] as const;

/** Resizes some groups, and makes some links worse. */
export function randomHardware({ entries }: Outline, choices: Choices): readonly LabEdit[] {
	return entries.flatMap(({ kind, path, label }): readonly LabEdit[] => {
		if (kind === "node" && label.includes("{n}") && choices.oneIn(4))
			return [{ kind: "setCount", path, count: 2 + choices.below(4) }];
		if (kind !== "link" || !choices.oneIn(8)) return [];
		const [key, value] = choices.pick(linkChanges);
		return [{ kind: "set", path: [...path, key], value }];
	});
}
