/**
 * ln and exp built from + - * / only. "Exact" means bit-identical on every platform, not correctly rounded: the error
 * is about 2 ulp. `Math.log` and `Math.exp` may differ in the last bit between platforms, which could change a delay by
 * a microsecond.
 */
import { assert } from "../../shared/errors.ts";

/** ln 2 split in two; the high part has trailing zero bits, so its integer multiples are exact. */
const ln2High = 0.69314718036912381649;
const ln2Low = 1.90821492927058770002e-10;
const sqrtHalf = 0.707106781186547524401;

/** Natural logarithm of a positive finite number, accurate to about 2 ulp. */
export function naturalLog(x: number): number {
	assert(x > 0 && x < Number.POSITIVE_INFINITY, `the logarithm needs a positive finite argument, got ${x}`);
	let exponent = 0;
	let mantissa = x;
	for (; mantissa < sqrtHalf; exponent--) mantissa *= 2;
	for (; mantissa >= 2 * sqrtHalf; exponent++) mantissa /= 2;
	// ln m = 2 artanh s with |s| < 0.172; after 13 terms the truncation error is below rounding.
	const s = (mantissa - 1) / (mantissa + 1);
	const square = s * s;
	let sum = 0;
	for (let odd = 25; odd >= 3; odd -= 2) sum = (sum + 1 / odd) * square;
	return exponent * ln2High + (exponent * ln2Low + 2 * s * (1 + sum));
}

/**
 * e^x, accurate to about 2 ulp. Returns Infinity for x > 709 and 0 for x < -708, slightly before a double would
 * overflow or become subnormal.
 */
export function exponential(x: number): number {
	if (x > 709) return Number.POSITIVE_INFINITY;
	if (x < -708) return 0;
	const power = Math.round(x / (ln2High + ln2Low));
	const reduced = x - power * ln2High - power * ln2Low;
	let sum = 1;
	for (let term = 16; term >= 1; term--) sum = 1 + (sum * reduced) / term;
	let scale = 1;
	for (let i = 0; i < Math.abs(power); i++) scale *= 2;
	return power < 0 ? sum / scale : sum * scale;
}
