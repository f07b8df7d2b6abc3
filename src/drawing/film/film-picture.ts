/** The picture of the film: a train crosses a viaduct while the sun sets. It depends only on the position. Pure. */
import { usPerSecond } from "../../shared/units.ts";
import type { Area, Surface } from "../surface.ts";

const colours = {
	sky: ["#dc9470", "#edaf7a", "#f6c98b"],
	sun: "#fff1cb",
	mountains: "#8c69a8",
	hills: "#4f4985",
	viaduct: "#1c2240",
	river: "#27527a",
	carriage: "#b93409",
	smoke: "#fff8ee",
} as const;

/** The picture is drawn in units of a hundredth of its height. */
const heightUnits = 100;
const railY = 70;
/** Each is repeated sideways. Far things move more slowly. */
const layers = {
	mountains: { path: "M0 71V56L22 32 38 48 62 22 96 58 120 44 138 58 166 36 201 56V71Z", periodUnits: 200, speed: 2 },
	hills: { path: "M0 100V62Q30 52 60 64T121 62V100Z", periodUnits: 120, speed: 7 },
	viaduct: { path: "M0 70H30.5V100H27V86A12 12 0 0 0 3 86V100H0Z", periodUnits: 30, speed: 26 },
} as const;
const engine = "M0 0V-12H7V-8H13V-13H17V-8H19L22 0Z";
const carriage = { count: 3, width: 17, gap: 2, height: 8 };
const trainUnits = carriage.count * (carriage.width + carriage.gap) + 22;
const puffCount = 4;
const puffSeconds = 1.2;

export interface FilmFrame {
	readonly positionUs: number;
	readonly lengthUs: number;
}

/** Paints beyond the sides of the area, so the caller clips it. */
export function paintFilmPicture(surface: Surface, area: Area, { positionUs, lengthUs }: FilmFrame): void {
	const scale = area.height / heightUnits;
	const widthUnits = area.width / scale;
	const seconds = positionUs / usPerSecond;
	const progress = lengthUs === 0 ? 0 : positionUs / lengthUs;
	const xOf = (units: number): number => area.x + units * scale;
	const yOf = (units: number): number => area.y + units * scale;
	const paintBand = (top: number, fill: string): void =>
		surface.rect({ ...area, y: yOf(top), height: (heightUnits - top) * scale }, { fill });
	const paintLayer = (name: keyof typeof layers): void => {
		const { path, periodUnits, speed } = layers[name];
		for (let x = -((seconds * speed) % periodUnits); x < widthUnits; x += periodUnits)
			surface.path(path, { x: xOf(x), y: area.y, scale }, { fill: colours[name] });
	};
	for (const [index, fill] of colours.sky.entries()) paintBand(index * 14, fill);
	surface.circle(xOf(widthUnits * 0.74), yOf(30 + 30 * progress), 13 * scale, { fill: colours.sun });
	paintLayer("mountains");
	paintLayer("hills");
	paintBand(83, colours.river);
	paintLayer("viaduct");
	paintTrain(surface, { x: xOf(6 + progress * (widthUnits - trainUnits - 12)), y: yOf(railY), scale }, seconds);
}

/** @param at the rear end, on the rail */
function paintTrain(
	surface: Surface,
	{ x, y, scale }: { readonly x: number; readonly y: number; readonly scale: number },
	seconds: number,
): void {
	const pitch = (carriage.width + carriage.gap) * scale;
	for (let index = 0; index < carriage.count; index++) {
		const left = x + index * pitch;
		const body = { x: left, y: y - (carriage.height + 1.5) * scale, height: carriage.height * scale };
		surface.rect({ ...body, width: carriage.width * scale, cornerRadiusPx: 1.5 * scale }, { fill: colours.carriage });
		const windows = [2, 7, 12].flatMap((offset) => [left + offset * scale, body.y + 2 * scale, 3 * scale, 3 * scale]);
		surface.bars(windows, { fill: colours.sun });
		for (const offset of [3.5, 13.5])
			surface.circle(left + offset * scale, y - 1.3 * scale, 1.4 * scale, { fill: colours.viaduct });
	}
	const engineX = x + carriage.count * pitch;
	surface.path(engine, { x: engineX, y, scale }, { fill: colours.viaduct });
	for (let puff = 0; puff < puffCount; puff++) {
		const age = (seconds / puffSeconds + puff / puffCount) % 1;
		const style = { fill: colours.smoke, fillOpacity: 0.95 - 0.75 * age };
		surface.circle(engineX + (15 - 26 * age) * scale, y - (16 + 12 * age) * scale, (1.8 + 3 * age) * scale, style);
	}
}
