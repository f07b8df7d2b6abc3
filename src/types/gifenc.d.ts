/** The part of gifenc that clips use. The package has no types, and Node finds no names in its main file. */
declare module "gifenc/dist/gifenc.esm.js" {
	/** Red, green and blue, from 0 to 255. */
	export type Colour = readonly number[];

	export interface FrameOptions {
		readonly palette: readonly Colour[];
		/** In milliseconds. The file has hundredths of a second. */
		readonly delay: number;
		readonly transparent: boolean;
		readonly transparentIndex: number;
		readonly dispose: number;
		/** 0 loops forever. */
		readonly repeat: number;
	}

	export interface Encoder {
		writeFrame(indexes: Uint8Array, width: number, height: number, options: FrameOptions): void;
		finish(): void;
		bytes(): Uint8Array<ArrayBuffer>;
		bytesView(): Uint8Array;
	}

	export function GIFEncoder(): Encoder;
	/** Reads the whole buffer of `rgba`. */
	export function quantize(rgba: Uint8Array, coloursMax: number): Colour[];
	export function nearestColorIndex(palette: readonly Colour[], colour: Colour): number;
}
