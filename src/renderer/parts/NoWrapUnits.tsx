/** Prevents line breaks between a number and its unit, without changing the text. */
import { Fragment, type ReactElement } from "react";
import { splitAtQuantities } from "./quantities.ts";

export function NoWrapUnits({ text }: { readonly text: string }): ReactElement {
	return (
		<>
			{splitAtQuantities(text).map((part, index) =>
				index % 2 === 1 ? (
					// biome-ignore lint/suspicious/noArrayIndexKey: the parts have no other identity
					<span key={index} className="unbroken">
						{part}
					</span>
				) : (
					// biome-ignore lint/suspicious/noArrayIndexKey: the parts have no other identity
					<Fragment key={index}>{part}</Fragment>
				),
			)}
		</>
	);
}
