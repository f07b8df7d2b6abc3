/** A power supply stops its node by throwing an error. Its text tells such a crash from a program error. Pure. */

export const powerCutPattern = /: power cut by (.+)$/;

export function powerCutError(controller: string): Error {
	return new Error(`power cut by ${controller}`);
}
