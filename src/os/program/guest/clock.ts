/** `Date` and `performance` on the node's clocks. Time stands still during a step. */
import { state } from "./state.ts";

export const wallMs = (): number => state.wallUs / 1_000;
export const uptimeMs = (): number => state.monoUs / 1_000;

const dateNow = (): number => Math.floor(wallMs());

export const guestPerformance = {
	now: uptimeMs,
	get timeOrigin(): number {
		return wallMs() - uptimeMs();
	},
};

export function installDate(): void {
	Date.now = dateNow;
	const NodeDate = new Proxy(Date, {
		apply: (NativeDate) => new NativeDate(dateNow()).toString(),
		construct: (NativeDate, values, subclass) =>
			Reflect.construct(NativeDate, values.length === 0 ? [dateNow()] : values, subclass),
	});
	Date.prototype.constructor = NodeDate;
	globalThis.Date = NodeDate;
}
