/** Displays a formula as MathML, or as typed if its TeX is invalid. */
import { createElement, type ReactElement, type ReactNode, useMemo } from "react";
import { type Formula, type MathElement, toMathMl } from "../../teaching/lesson/text/formula.ts";

function renderNode(node: MathElement | string): ReactNode {
	if (typeof node === "string") return node;
	const { style = "", ...attributes } = node.attributes;
	// The content security policy forbids the style attribute, but not the style object.
	const ref = (element: MathMLElement | null): void => {
		if (element?.style !== undefined) element.style.cssText = style;
	};
	return createElement(node.name, { ...attributes, ref }, ...node.children.map(renderNode));
}

export function MathFormula({ tex, isBlock }: Formula): ReactElement {
	return useMemo(() => {
		const math = toMathMl({ tex, isBlock });
		if ("problem" in math) return <code title={math.problem}>{tex}</code>;
		// An answer option that is only a formula would otherwise have no accessible name.
		const element = renderNode({ ...math, attributes: { ...math.attributes, "aria-label": tex } });
		if (!isBlock) return <span className="formula">{element}</span>;
		return (
			<p>
				<span className="formula formula-block">{element}</span>
			</p>
		);
	}, [tex, isBlock]);
}
