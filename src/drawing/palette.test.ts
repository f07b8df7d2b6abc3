/** Both themes must be distinguishable with colour vision deficiencies and have sufficient text contrast. */
import { describe, expect, test } from "vitest";
import { type NodeState, nodeStates, nodeTones } from "./node-state.ts";
import { type DrawingColour, type DrawingTheme, drawingThemes, palettes, withOpacity } from "./palette.ts";

type Rgb = readonly [number, number, number];

function toLinearRgb(colour: string): Rgb {
	const channel = (offset: number): number => {
		const value = Number.parseInt(colour.slice(offset, offset + 2), 16) / 255;
		return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
	};
	return [channel(1), channel(3), channel(5)];
}

/**
 * Simulation matrices for linear RGB.
 * @source Machado, Oliveira, Fernandes: A Physiologically-based Model for Simulation of Color Vision Deficiency (2009),
 * severity 1.0
 */
const visionMatrices: { readonly [vision: string]: readonly Rgb[] } = {
	"normal vision": [
		[1, 0, 0],
		[0, 1, 0],
		[0, 0, 1],
	],
	protanopia: [
		[0.152286, 1.052583, -0.204868],
		[0.114503, 0.786281, 0.099216],
		[-0.003882, -0.048116, 1.051998],
	],
	deuteranopia: [
		[0.367322, 0.860646, -0.227968],
		[0.280085, 0.672501, 0.047413],
		[-0.01182, 0.04294, 0.968881],
	],
	tritanopia: [
		[1.255528, -0.076749, -0.178779],
		[-0.078411, 0.930809, 0.147602],
		[0.004733, 0.691367, 0.3039],
	],
};

function simulateVision([r, g, b]: Rgb, vision: readonly Rgb[]): Rgb {
	const [red, green, blue] = vision.map(([x, y, z]) => Math.min(1, Math.max(0, x * r + y * g + z * b)));
	return [red ?? 0, green ?? 0, blue ?? 0];
}

/** @source Ottosson: A perceptual color space for image processing (2020) */
function toOklab([r, g, b]: Rgb): Rgb {
	const l = Math.cbrt(0.4122214708 * r + 0.5363325363 * g + 0.0514459929 * b);
	const m = Math.cbrt(0.2119034982 * r + 0.6806995451 * g + 0.1073969566 * b);
	const s = Math.cbrt(0.0883024619 * r + 0.2817188376 * g + 0.6299787005 * b);
	return [
		0.2104542553 * l + 0.793617785 * m - 0.0040720468 * s,
		1.9779984951 * l - 2.428592205 * m + 0.4505937099 * s,
		0.0259040371 * l + 0.7827717662 * m - 0.808675766 * s,
	];
}

/** Oklab distance times 100; below 2 it is imperceptible. */
function colourDifference(a: string, b: string, vision: readonly Rgb[]): number {
	const first = toOklab(simulateVision(toLinearRgb(a), vision));
	const second = toOklab(simulateVision(toLinearRgb(b), vision));
	return Math.hypot(first[0] - second[0], first[1] - second[1], first[2] - second[2]) * 100;
}

function contrastRatio(a: string, b: string): number {
	const luminance = (colour: string): number => {
		const [r, g, b2] = toLinearRgb(colour);
		return 0.2126 * r + 0.7152 * g + 0.0722 * b2;
	};
	const [high = 0, low = 0] = [luminance(a), luminance(b)].sort((x, y) => y - x);
	return (high + 0.05) / (low + 0.05);
}

/** Colours that must be distinguishable, because they are used on marks without a label. */
const pairs: readonly (readonly [DrawingColour, DrawingColour])[] = [
	["good", "bad"],
	["good", "accent"],
	["bad", "accent"],
	["bad", "quiet"],
	["good", "warning"],
	["warning", "accent"],
	["message", "bad"],
	["reply", "bad"],
	["past", "future"],
	["past", "select"],
	["select", "good"],
	["select", "bad"],
];
const differenceMin = 7;

describe.each(drawingThemes)("in the %s theme", (theme: DrawingTheme) => {
	const palette = palettes[theme];

	test.each(Object.keys(visionMatrices))("contrasting colours are distinguishable with %s", (vision) => {
		const tooSimilar = pairs
			.map(([a, b]) => ({
				a,
				b,
				distance: colourDifference(palette[a], palette[b], visionMatrices[vision] as readonly Rgb[]),
			}))
			.filter(({ distance }) => distance < differenceMin)
			.map(({ a, b, distance }) => `${a} ${b}: ${distance.toFixed(1)}`);
		expect(tooSimilar).toEqual([]);
	});

	test("at most two node states share a tone", () => {
		const byTone = new Map<string, NodeState[]>();
		// Being considered dead is the second degree of suspicion, and differs from the first by its icon.
		// A spare that is off has a symbol of its own, without a fill.
		const states = nodeStates.filter((state) => state !== "off" && state !== "consideredDead");
		for (const state of states) byTone.set(nodeTones[state], [...(byTone.get(nodeTones[state]) ?? []), state]);
		for (const sharing of byTone.values()) expect(sharing.length).toBeLessThanOrEqual(2);
	});

	test("text has sufficient contrast on every background", () => {
		for (const background of ["paper", "surface", "raised"] as const)
			for (const ink of ["ink", "soft", "good", "bad", "warning", "quiet", "accent", "message"] as const)
				expect(contrastRatio(palette[ink], palette[background]), `${ink} on ${background}`).toBeGreaterThanOrEqual(4.5);
	});
});

test("withOpacity appends an alpha channel to hex colours only", () => {
	expect([withOpacity("#102030", 0.5), withOpacity("#102030", 0), withOpacity("#102030", 7)]).toEqual([
		"#10203080",
		"#10203000",
		"#102030ff",
	]);
	expect(withOpacity("var(--ink)", 0.5)).toBe("var(--ink)");
});
