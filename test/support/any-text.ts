import * as fc from "fast-check";

const surrogates = { first: 0xd800, last: 0xdfff };

/**
 * A unit for `fc.string`: any code point but a surrogate, and an ASCII character half of the time. The built-in unit
 * `binary` rarely gives ASCII, and takes seconds to index all code points.
 */
export const anyCharacter: fc.Arbitrary<string> = fc
	.oneof(fc.nat(0x7f), fc.nat(0x10ffff))
	.filter((codePoint) => codePoint < surrogates.first || codePoint > surrogates.last)
	.map((codePoint) => String.fromCodePoint(codePoint));
