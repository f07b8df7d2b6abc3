/** HTML building blocks of the report. Text from files is escaped as it is inserted. */
import { escapeXml } from "../../../drawing/svg.ts";
import { withoutOverrides } from "../../../drawing/text/direction.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import { closeBidiControls } from "../well-formed.ts";

/** Row limit of tables and lists. */
export const rowsMax = 500;

export function htmlElement(name: string, content: string, className = ""): string {
	return `<${name}${className === "" ? "" : ` class="${className}"`}>${content}</${name}>`;
}

/** Escapes text, drops its overrides and closes its isolates, so that no name can reverse the words after it. */
export const text = (value: string): string => escapeXml(closeBidiControls(withoutOverrides(value)));
export const timeCell = (us: number): string => `<td class="instant mono">${formatAccountTime(us)}</td>`;

export function section(title: string, ...content: readonly string[]): string {
	return `<section>\n<h2>${text(title)}</h2>\n${content.join("\n")}\n</section>`;
}

export function folded(title: string, content: readonly string[], { isOpen = false } = {}): string {
	return `\n<details${isOpen ? " open" : ""}>\n<summary>${text(title)}</summary>\n${content.join("\n")}\n</details>`;
}

export function table(
	columns: readonly { readonly name: string; readonly isNumber?: boolean }[],
	rows: readonly string[],
	emptyText: string,
): string {
	if (rows.length === 0) return htmlElement("p", text(emptyText), "shows");
	const cells = columns
		.map(({ name, isNumber }) => `<th scope="col"${isNumber === true ? ' class="number"' : ""}>${text(name)}</th>`)
		.join("");
	const omissionNote =
		rows.length > rowsMax ? htmlElement("p", `${rows.length - rowsMax} more rows are in the session.`, "shows") : "";
	return `<div class="wide"><table><thead><tr>${cells}</tr></thead><tbody>\n${rows.slice(0, rowsMax).join("\n")}\n</tbody></table></div>${omissionNote}`;
}

export function figure(svg: string, caption: string, className = ""): string {
	return htmlElement("figure", `${svg}<figcaption>${text(caption)}</figcaption>`, className);
}
