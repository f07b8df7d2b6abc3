/**
 * React's JSX runtime, with which the build compiles every component, except that it drops bidirectional overrides from
 * the text that an element shows. A name with U+202E would reverse the rest of any sentence that quotes it. No style
 * turns that off, and names reach too many sentences for each to guard itself. The values of fields stay as typed.
 */
import { createElement as createReactElement, type ElementType } from "react";
import { jsxDEV as reactJsxDev } from "react/jsx-dev-runtime";
import { jsx as reactJsx, jsxs as reactJsxs } from "react/jsx-runtime";
import { withoutOverrides } from "../drawing/text/direction.ts";

export { Fragment } from "react";

type Props = Readonly<Record<string, unknown>>;

const shownProps = ["children", "title"] as const;

/** Returns the same value if there is nothing to drop, so that memoised components are not rendered again. */
function clean(value: unknown): unknown {
	if (typeof value === "string") return withoutOverrides(value);
	if (!Array.isArray(value)) return value;
	return value.some((item) => !Object.is(clean(item), item)) ? value.map(clean) : value;
}

function cleanProps(props: unknown): Props {
	let result = props as Props;
	for (const name of shownProps) {
		const value = clean(result[name]);
		if (!Object.is(value, result[name])) result = { ...result, [name]: value };
	}
	return result;
}

export const jsx: typeof reactJsx = (type, props, key) => reactJsx(type, cleanProps(props), key);
export const jsxs: typeof reactJsxs = (type, props, key) => reactJsxs(type, cleanProps(props), key);
export const jsxDEV: typeof reactJsxDev = (type, props, ...rest) => reactJsxDev(type, cleanProps(props), ...rest);

/** The compiler uses this for an element whose key follows a spread. */
export const createElement = (type: ElementType, props: Props, ...children: readonly unknown[]): unknown =>
	createReactElement(type, cleanProps(props), ...(children.map(clean) as []));
